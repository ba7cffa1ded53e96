package dev.minidynamo.server.added;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.launch.NodeApplication;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import java.io.IOException;
import java.nio.file.Path;

/** A node can be tested in Spring's usual way, without a web server. */
@SpringBootTest(classes = NodeApplication.class, properties = "dynamo.api-token=t0ken")
@ExtendWith(OutputCaptureExtension.class)
@AutoConfigureMockMvc
@ContextConfiguration(initializers = SingleNode.class)
@ActiveProfiles("added-beans")
@DirtiesContext
class MockMvcTest {

    @TempDir static Path folder;

    @Autowired MockMvcTester mvc;

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry properties) throws IOException {
        SingleNode.configure(properties, folder);
    }

    @Test
    void keysAreWrittenReadAndListed() {
        assertThat(mvc.put().uri("/kv/hello").contentType("text/plain").content("world"))
                .hasStatus(204);
        assertThat(mvc.get().uri("/kv/hello"))
                .hasContentType("text/plain")
                .hasBodyTextEqualTo("world");
        assertThat(mvc.get().uri("/kv?prefix=h")).bodyText().contains("\"key\":\"hello\"");
        assertThat(mvc.get().uri("/kv/hello?r=9")).hasStatus(400);
    }

    @BeforeAll
    static void theStartWarnsOfATokenWithoutASecret(
            @Autowired MockMvcTester started, CapturedOutput log) {
        assertThat(log).contains("The API token is set, but no secret", "DYNAMO_SECRET");
    }

    @Test
    void otherControllersAnswer() {
        assertThat(mvc.get().uri("/health")).hasBodyTextEqualTo("ok");
        assertThat(mvc.get().uri("/added/later")).hasBodyTextEqualTo("{\"answer\":42}");
    }
}
