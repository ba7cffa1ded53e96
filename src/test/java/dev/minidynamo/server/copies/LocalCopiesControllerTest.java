package dev.minidynamo.server.copies;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.withSettings;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.ports.Scheduler;

import org.junit.jupiter.api.Test;

import java.util.List;

class LocalCopiesControllerTest {

    @Test
    void aReadThatThrowsKeepsNoPermit() {
        Scheduler runsAtOnce =
                mock(
                        Scheduler.class,
                        call -> {
                            call.getArgument(0, Runnable.class).run();
                            return call.getMethod().getName().equals("attempt") ? true : null;
                        });
        try (var _ =
                mockConstruction(
                        LocalCopiesReader.class,
                        withSettings()
                                .defaultAnswer(_ -> {
                                    throw new IllegalStateException("a bug");
                                }))) {
            LocalCopiesController controller =
                    new LocalCopiesController(
                            new EventLoopCaller(runsAtOnce, 1_000), mock(Node.class));
            failsMoreOftenThanThereArePermits(controller);
        }
    }

    private static void failsMoreOftenThanThereArePermits(LocalCopiesController controller) {
        LocalCopiesReport.Query query = new LocalCopiesReport.Query(List.of(new byte[] {'k'}));

        for (int i = 0; i <= LocalCopiesController.MAX_READS; i++) {
            assertThatIllegalStateException().isThrownBy(() -> controller.copies(query));
        }
    }
}
