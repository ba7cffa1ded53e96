package dev.minidynamo.server.inspect;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.VerifyReport;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.antientropy.merkle.UnmatchedKeySearch;
import dev.minidynamo.store.antientropy.merkle.UnmatchedKeySearch.Step;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * One comparison of this node's values with the copies of its peers. It blocks the calling thread.
 *
 * <p>The Merkle trees name the candidates, so equal copies cost one message for each peer. A
 * candidate whose owners disagree is a suspect, because a write may just be arriving. A suspect is
 * reported only if the difference outlasts {@link #SECOND_LOOK}.
 */
final class NodeVerifier {

    /** A write reaches every healthy owner within the default timeout of a request. */
    private static final Duration SECOND_LOOK = Duration.ofSeconds(2);

    /** The pause between two inspections of the suspects. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final EventLoopCaller loopCaller;
    private final Node node;
    private final KeyInspector inspector;

    /** The members that take part, including this node. */
    private final List<NodeId> members;

    private final long startNanos = System.nanoTime();

    /** The first inspection of each suspect. */
    private final Map<Key, KeyInspection> suspects = new TreeMap<>();

    private final Map<Key, KeyInspection> differences = new TreeMap<>();
    private final Set<String> missing = new LinkedHashSet<>();

    NodeVerifier(
            EventLoopCaller loopCaller, Node node, KeyInspector inspector, List<NodeId> members) {
        this.loopCaller = loopCaller;
        this.node = node;
        this.inspector = inspector;
        this.members = new ArrayList<>(members);
    }

    VerifyReport.Part run() {
        for (NodeId peer : List.copyOf(members)) {
            if (!peer.equals(node.options().self())) {
                compareWith(peer);
            }
        }
        confirmSuspects();
        return new VerifyReport.Part(
                differences.values().stream().map(NodeVerifier::describe).toList(),
                List.copyOf(missing));
    }

    private void compareWith(NodeId peer) {
        UnmatchedKeySearch search = loopCaller.call(() -> node.antiEntropy().unmatchedKeys(peer));
        while (mayContinue() && members.contains(peer)) {
            switch (loopCaller.<Step>await(done -> search.next(done))) {
                case Step.Found(List<Key> keys) -> examine(keys);
                case Step.Failed(String reason) -> leaveOut(peer, reason);
                case Step.Ended() -> {
                    return;
                }
            }
        }
    }

    private boolean mayContinue() {
        if (differences.size() >= VerifyReport.MAX_DIFFERENCES) {
            return false;
        }
        if (System.nanoTime() - startNanos > VerifyReport.MAX_DURATION.toNanos()) {
            missing.add(
                    "%s has not finished its comparison within %d s."
                            .formatted(
                                    node.options().self(), VerifyReport.MAX_DURATION.toSeconds()));
            return false;
        }
        return true;
    }

    /** Asks a member no more, so that its timeout is awaited only once. */
    private void leaveOut(NodeId member, String reason) {
        if (members.remove(member)) {
            missing.add(
                    "%s could not compare its copies with %s: %s."
                            .formatted(node.options().self(), member, reason));
        }
    }

    private void examine(List<Key> candidates) {
        List<Key> keys =
                candidates.stream()
                        .filter(key -> !suspects.containsKey(key) && !differences.containsKey(key))
                        .toList();
        int step = VerifyReport.MAX_DIFFERENCES;
        for (int from = 0; from < keys.size() && mayContinue(); from += step) {
            inspect(keys.subList(from, Math.min(keys.size(), from + step))).stream()
                    .filter(KeyInspection::differs)
                    .forEach(first -> suspects.put(first.key(), first));
            if (suspects.size() + differences.size() >= VerifyReport.MAX_DIFFERENCES) {
                confirmSuspects();
            }
        }
    }

    private void confirmSuspects() {
        long endNanos = System.nanoTime() + SECOND_LOOK.toNanos();
        List<KeyInspection> remaining = inspectSuspectsAgain();
        while (!remaining.isEmpty() && System.nanoTime() - endNanos < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            remaining = inspectSuspectsAgain();
        }
        remaining.forEach(last -> differences.put(last.key(), last));
        suspects.clear();
    }

    /** Drops the suspects whose writes have arrived, and returns the others as they are now. */
    private List<KeyInspection> inspectSuspectsAgain() {
        List<KeyInspection> remaining = new ArrayList<>();
        for (KeyInspection now : inspect(List.copyOf(suspects.keySet()))) {
            if (now.stillDiffers(suspects.getOrDefault(now.key(), now))) {
                remaining.add(now);
            } else {
                suspects.remove(now.key());
            }
        }
        return remaining;
    }

    private List<KeyInspection> inspect(List<Key> keys) {
        if (keys.isEmpty()) {
            return List.of();
        }
        List<KeyInspection> inspections = inspector.inspect(keys, List.copyOf(members));
        for (KeyInspection inspection : inspections) {
            inspection.silentOwners().forEach(id -> leaveOut(id, "a copy was not reported"));
        }
        return inspections;
    }

    private static VerifyReport.Difference describe(KeyInspection inspection) {
        Key key = inspection.key();
        return new VerifyReport.Difference(
                key.toString(),
                EncodedKey.encodeForPath(key.bytes()),
                inspection.copies().stream().filter(KeyCopy::owner).toList());
    }
}
