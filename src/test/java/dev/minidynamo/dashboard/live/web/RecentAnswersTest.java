package dev.minidynamo.dashboard.live.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** How often open pages ask a node, and how long they wait for it. */
class RecentAnswersTest {

    @Test
    void anOldAnswerIsReplaced() {
        AtomicInteger requests = new AtomicInteger();
        RecentAnswers<String, Integer> answers =
                new RecentAnswers<>(_ -> requests.incrementAndGet());

        await().atMost(Duration.ofSeconds(30)).until(() -> answers.to("hints").orElse(0) > 1);
    }

    @Test
    void aSlowNodeHoldsNoPageBackAndIsAskedOnce() {
        AtomicInteger requests = new AtomicInteger();
        CompletableFuture<String> node = new CompletableFuture<>();
        RecentAnswers<String, String> answers =
                new RecentAnswers<>(_ -> {
                    requests.incrementAndGet();
                    return node.join();
                });

        assertThat(answers.to("hints")).isEmpty();
        assertThat(answers.to("hints")).isEmpty();
        assertThat(requests).hasValueLessThanOrEqualTo(1);

        node.complete("none");
        await().until(() -> answers.to("hints").equals(Optional.of("none")));
    }
}
