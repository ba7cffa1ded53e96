package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.gate.DashboardServerConfiguration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.context.request.RequestContextHolder;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Tests the response to a bug in a route of {@code /control}. This needs a real server, because
 * MockMvc leaves out the server's error handling.
 */
@SpringBootTest(
        classes = {AbstractDashboardTest.Beans.class, DashboardServerConfiguration.class},
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = "server.address=127.0.0.1")
@ExtendWith(OutputCaptureExtension.class)
@DirtiesContext
@Tag("slow")
class ControlBugTest {

    @LocalServerPort int port;
    @Autowired ClusterPoller poller;

    @Test
    void aBugIsLoggedAndNotAnsweredAsTheMistakeOfTheUser(CapturedOutput log) throws Exception {
        AtomicReference<RuntimeException> bug = new AtomicReference<>();
        poller.onSnapshot(_ -> {
            if (RequestContextHolder.getRequestAttributes() != null) {
                throw bug.get();
            }
        });
        List<Function<String, RuntimeException>> kinds =
                List.of(NoSuchElementException::new, IllegalArgumentException::new);
        for (var kind : kinds) {
            for (String accept : List.of("application/json", "text/html")) {
                bug.set(kind.apply("a bug for " + accept));

                assertThat(statusOfHeal(accept)).isEqualTo(500);
                assertThat(log).contains(bug.get().toString());
            }
        }
    }

    @Test
    void aFormThatCannotBeParsedIsTheMistakeOfTheUser() throws Exception {
        String origin = "http://127.0.0.1:" + port;
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(origin + "/control/split"))
                        .headers(
                                "Origin",
                                origin,
                                "Content-Type",
                                "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString("wait=%zz"))
                        .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(400);
        }
    }

    private int statusOfHeal(String accept) throws Exception {
        String origin = "http://127.0.0.1:" + port;
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(origin + "/control/heal"))
                        .headers("Origin", origin, "Accept", accept)
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
