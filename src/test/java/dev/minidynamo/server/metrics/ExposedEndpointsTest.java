package dev.minidynamo.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.http.RawHttp;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A node whose user has set properties of Spring Boot that are off by default. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "dynamo.secret=Xq7hush",
            "dynamo.api-token=Wv9psst",
            "copy=of Xq7hush",
            "bundle.private-key=abc",
            "cloud.credentials.file=abc",
            "pem=-----BEGIN EC PRIVATE KEY-----abc",
            "proxy=http://ann:abc@proxy.example",
            "options=-Djavax.net.ssl.keyStorePassword=abc",
            "bundle.location=base64:Zk3store",
            "store=MIIEJAIBAzCCA84GCSqGSIb3DQEHAaCCA78EggO7MIIDtzCCAR4GCSqGSIb3DQEH",
            "home=http://home.example:8080/@ann",
            "management.endpoints.web.exposure.include=*",
            "management.endpoint.env.show-values=always",
            "management.endpoint.configprops.show-values=always",
            "spring.main.lazy-initialization=true"
        })
@DirtiesContext
@Tag("slow")
class ExposedEndpointsTest {

    private static final String SECRET = "Authorization: Bearer Xq7hush\r\n";

    @LocalServerPort int port;
    @Autowired ConfigurableApplicationContext context;

    @ParameterizedTest
    @CsvSource({
        "loggers, dev.minidynamo",
        "env, dynamo.secret",
        "env/dynamo.id, n1",
        "env/copy, ******",
        "env/bundle.private-key, ******",
        "env/cloud.credentials.file, ******",
        "env/pem, ******",
        "env/proxy, ******",
        "env/options, ******",
        "env/store, ******",
        "env/home, home.example",
        "configprops, resolveLazily",
        "threaddump, node-n1",
        "conditions, positiveMatches",
        "mappings, /kv/{*key}",
        "beans, keyController",
        "sbom, ids"
    })
    void anEndpointNeedsTheSecretAndDoesNotShowIt(String endpoint, String content)
            throws IOException {
        String path = "/actuator/" + endpoint;

        assertThat(RawHttp.send(port, "GET", path, "", new byte[0]).status()).isEqualTo(401);
        RawHttp.Answer answer = RawHttp.send(port, "GET", path, SECRET, new byte[0]);
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text())
                .contains(content)
                .doesNotContain("Xq7hush", "Wv9psst", "Zk3store");
    }

    @Test
    void aLogLevelCanBeChanged() throws IOException {
        byte[] level = "{\"configuredLevel\":\"TRACE\"}".getBytes(StandardCharsets.UTF_8);
        String headers = SECRET + "Content-Type: application/json\r\n";

        assertThat(RawHttp.send(port, "POST", "/actuator/loggers/tried", headers, level).status())
                .isEqualTo(204);
        assertThat(LoggerFactory.getLogger("tried").isTraceEnabled()).isTrue();
    }

    /**
     * If the controller were lazy, a request would create it and wait for the event loop, while the
     * loop may itself be waiting for another bean.
     */
    @Test
    void aControllerThatWaitsForTheEventLoopIsNeverLazy() {
        assertThat(context.getBeanFactory().getBeanDefinition("localCopiesController").isLazyInit())
                .isFalse();
    }
}
