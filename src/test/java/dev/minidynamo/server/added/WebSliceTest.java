package dev.minidynamo.server.added;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.BDDMockito.given;

import dev.minidynamo.server.admin.HealthController;
import dev.minidynamo.server.kv.KeyController;
import dev.minidynamo.server.kv.KeyService;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.ProblemException;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import java.util.concurrent.CompletableFuture;

/** A controller of a node can be tested alone, with mocks for its services. */
@WebMvcTest({KeyController.class, HealthController.class})
class WebSliceTest {

    @Autowired MockMvcTester mvc;
    @MockitoBean KeyService keyService;

    @Test
    void aControllerPassesTheParsedRequestToItsService() {
        BufferedResponse answer = new ProblemException(404, "mocked").toResponse();
        given(keyService.get(argThat(request -> request.key().equals(Key.utf8("a/b")))))
                .willReturn(CompletableFuture.completedFuture(answer));

        assertThat(mvc.get().uri("/kv/a/b")).hasStatus(404).bodyText().contains("mocked");
        assertThat(mvc.get().uri("/kv/a/b?r=9")).hasStatus(400);
    }

    @Test
    void onlyTheNamedControllersAreLoaded(ApplicationContext context) {
        assertThat(mvc.get().uri("/health")).hasBodyTextEqualTo("ok");
        assertThat(mvc.get().uri("/debug/status")).hasStatus(404);
        assertThat(context.getBeanNamesForType(WalStore.class)).isEmpty();
    }
}
