package dev.minidynamo.server.admin;

import dev.minidynamo.api.AntiEntropyCommand;
import dev.minidynamo.api.HintCommand;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.web.ProblemException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** {@code /admin}: commands to a node, for operators and scenarios. */
@RestController
@RequestMapping("/admin")
class AdminController {
    private static final Logger LOG = LoggerFactory.getLogger(AdminController.class);

    private final EventLoopCaller loopCaller;
    private final Ring ring;
    private final WalStore store;
    private final HintManager hintManager;
    private final TimedSwitch hintsPaused;
    private final TimedSwitch antiEntropyEnabled;

    AdminController(
            Scheduler loop,
            EventLoopCaller loopCaller,
            Ring ring,
            WalStore store,
            HintManager hintManager,
            AntiEntropyScheduler antiEntropy) {
        this.loopCaller = loopCaller;
        this.ring = ring;
        this.store = store;
        this.hintManager = hintManager;
        this.hintsPaused =
                new TimedSwitch(loop, () -> hintManager.status().paused(), hintManager::setPaused);
        this.antiEntropyEnabled =
                new TimedSwitch(
                        loop, () -> antiEntropy.status().enabled(), antiEntropy::setEnabled);
    }

    @PostMapping("/snapshot")
    Map<String, Object> snapshot() {
        return Map.of("outcome", loopCaller.await(this::writeSnapshot));
    }

    /** Logs the outcome even if the snapshot takes longer than the request waits. */
    private void writeSnapshot(Consumer<String> done) {
        store.upkeep()
                .snapshot(outcome -> {
                    LOG.info("{}", outcome);
                    done.accept(outcome);
                });
    }

    @PostMapping("/compact")
    Map<String, Object> compact() {
        return Map.of("outcome", loopCaller.await(store.upkeep()::compact));
    }

    @PostMapping("/hints")
    Map<String, Object> pauseHints(@RequestBody HintCommand command) {
        return setSwitch(hintsPaused, "paused", command.paused(), command.seconds());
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
        loopCaller.run(() -> dropped.forEach(hintManager::dropAll));
        LOG.info(
                "All hints for {} were dropped on request.",
                target == null ? "other nodes" : target);
        return Map.of("dropped", dropped.stream().map(NodeId::value).toList());
    }

    @PostMapping({"/anti-entropy", "/ae"})
    Map<String, Object> antiEntropy(@RequestBody AntiEntropyCommand command) {
        return setSwitch(antiEntropyEnabled, "enabled", command.enabled(), command.seconds());
    }

    private Map<String, Object> setSwitch(
            TimedSwitch timedSwitch,
            String name,
            @Nullable Boolean value,
            @Nullable Integer seconds) {
        if (seconds != null && (seconds < 0 || seconds > TimedSwitch.MAX_SECONDS)) {
            throw ProblemException.badRequest(
                    "seconds is " + seconds + "; it must be 0 to " + TimedSwitch.MAX_SECONDS);
        }
        if (seconds != null && seconds == 0) {
            loopCaller.run(timedSwitch::restore);
            return Map.of();
        }
        if (value == null) {
            throw ProblemException.badRequest(
                    name + " is missing; send {\"" + name + "\":true} or {\"" + name + "\":false}");
        }
        loopCaller.run(
                seconds == null
                        ? () -> timedSwitch.set(value)
                        : () -> timedSwitch.setFor(seconds, value));
        return Map.of(name, value);
    }
}
