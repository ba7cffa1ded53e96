package dev.minidynamo.server.admin;

import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.http.ProblemException;
import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;

import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;
import java.util.Map;

/** {@code /admin}: commands to a node, for operators and scenarios. */
@RestController
@RequestMapping("/admin")
class AdminController {

    private final EventLoopCaller loop;
    private final Ring ring;
    private final WalStore store;
    private final HintManager hints;
    private final TimedSwitch hintsPaused;
    private final TimedSwitch antiEntropy;

    AdminController(
            EventLoopCaller loop,
            Ring ring,
            WalStore store,
            HintManager hints,
            AntiEntropyScheduler antiEntropy) {
        this.loop = loop;
        this.ring = ring;
        this.store = store;
        this.hints = hints;
        this.hintsPaused =
                new TimedSwitch(loop.loop(), () -> hints.status().paused(), hints::setPaused);
        this.antiEntropy =
                new TimedSwitch(
                        loop.loop(), () -> antiEntropy.status().enabled(), antiEntropy::setEnabled);
    }

    /**
     * A command to pause or resume the delivery of hints, permanently or for some seconds. A
     * command with 0 seconds ends a temporary setting.
     */
    record HintOrder(@Nullable Boolean paused, @Nullable Integer seconds) {}

    record AntiEntropyOrder(@Nullable Boolean enabled, @Nullable Integer seconds) {}

    @PostMapping("/snapshot")
    Map<String, Object> snapshot() {
        return Map.of("outcome", loop.await(store::snapshot));
    }

    @PostMapping("/compact")
    Map<String, Object> compact() {
        return Map.of("outcome", loop.await(store::compact));
    }

    @PostMapping("/hints")
    Map<String, Object> pauseHints(@RequestBody HintOrder order) {
        return order(hintsPaused, "paused", order.paused(), order.seconds());
    }

    /** Drops the hints for one target, or for all. Anti-entropy then has to repair the replicas. */
    @DeleteMapping("/hints")
    Map<String, Object> dropHints(@RequestParam(required = false) @Nullable String target) {
        List<NodeId> dropped =
                ring.nodes().stream()
                        .filter(id -> target == null || id.value().equals(target))
                        .toList();
        if (dropped.isEmpty()) {
            throw ProblemException.badRequest(
                    "target is \""
                            + ProblemException.excerpt(target)
                            + "\"; it must be one of "
                            + ring.nodes());
        }
        loop.run(() -> dropped.forEach(hints::dropAll));
        return Map.of("dropped", dropped.stream().map(NodeId::value).toList());
    }

    @PostMapping({"/anti-entropy", "/ae"})
    Map<String, Object> antiEntropy(@RequestBody AntiEntropyOrder order) {
        return order(antiEntropy, "enabled", order.enabled(), order.seconds());
    }

    private Map<String, Object> order(
            TimedSwitch what, String name, @Nullable Boolean value, @Nullable Integer seconds) {
        if (seconds != null && (seconds < 0 || seconds > TimedSwitch.MAX_SECONDS)) {
            throw ProblemException.badRequest(
                    "seconds is " + seconds + "; it must be 0 to " + TimedSwitch.MAX_SECONDS);
        }
        if (seconds != null && seconds == 0) {
            loop.run(what::restore);
            return Map.of();
        }
        if (value == null) {
            throw ProblemException.badRequest(
                    name + " is missing; send {\"" + name + "\":true} or {\"" + name + "\":false}");
        }
        loop.run(seconds == null ? () -> what.set(value) : () -> what.setFor(seconds, value));
        return Map.of(name, value);
    }
}
