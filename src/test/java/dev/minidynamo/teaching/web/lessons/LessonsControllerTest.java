package dev.minidynamo.teaching.web.lessons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.minidynamo.process.ProcessSupervisor;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

class LessonsControllerTest {

    private final LessonsController controller =
            new LessonsController(
                    new StaticListableBeanFactory().getBeanProvider(ProcessSupervisor.class));
    private final MockMvc mvc = MockMvcBuilders.standaloneSetup(controller).build();

    @Test
    void onlyAFewRequestsWaitForARecordingAndTheOthersAreToldToComeBack() throws Exception {
        Callable<MockHttpServletResponse> request =
                () -> mvc.perform(get("/simulate/recording?lesson=keys")).andReturn().getResponse();
        try (ExecutorService clients = Executors.newFixedThreadPool(40)) {
            List<Future<MockHttpServletResponse>> answers;
            synchronized (controller) {
                answers = Collections.nCopies(40, request).stream().map(clients::submit).toList();
                await().until(() -> answers.stream().filter(Future::isDone).count() == 32);
            }
            int made = 0;
            for (Future<MockHttpServletResponse> answer : answers) {
                if (answer.get().getStatus() == 200) {
                    made++;
                } else {
                    assertThat(answer.get().getStatus()).isEqualTo(503);
                    assertThat(answer.get().getHeader("Retry-After")).isEqualTo("1");
                }
            }
            assertThat(made).isEqualTo(8);
        }
    }
}
