package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.invariants.ClientHistoryChecker;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A node joins a cluster without any fault, while strict clients write and read. Disks take 1 to 30
 * ms for a sync, and messages up to 60 ms.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RandomJoinsHideNoWriteTest {

    private static final int JOINS = Boolean.getBoolean("thorough") ? 200 : 30;
    private static final int NEWCOMER = N4;

    /** How long clients write and read after the first node has the new ring. */
    private static final int MILLIS_WITH_NEW_RING = 250;

    /** The members agree to the new ring within this time, also with slow disks and links. */
    private static final int MAX_MILLIS = 2_000;

    @Test
    @DisplayName("P5: strict reads never go back in time while a node joins")
    void strictReadsNeverGoBackWhileANodeJoins() {
        List<String> stale =
                IntStream.range(0, JOINS)
                        .parallel()
                        .mapToObj(Join::new)
                        .flatMap(join -> join.staleReads().stream())
                        .toList();
        assertThat(stale).isEmpty();
    }

    /** Runs one join, and collects the stale reads that occur during it. */
    private static final class Join {

        private final int number;
        private final SimRandom random;
        private final Story story = Story.ofNodes(3).spares(1).start();
        private final List<Key> keys = new ArrayList<>();
        private final Map<Key, Version> acknowledged = new HashMap<>();
        private final List<String> stale = new ArrayList<>();
        private int values;

        Join(int number) {
            this.number = number;
            this.random = new SimRandom(number);
        }

        List<String> staleReads() {
            chooseKeys();
            keys.forEach(key -> story.put(N1, key, w(2, STRICT)));
            story.startNewcomer(NEWCOMER);
            story.waitFor(seconds(2) + number);
            drawSpeeds();
            story.waitFor(millis(500));
            join();
            int left = MILLIS_WITH_NEW_RING;
            for (int milli = 0; left > 0 && milli < MAX_MILLIS; milli++) {
                for (int key = 0; key < keys.size(); key++) {
                    request(milli, key);
                }
                story.waitFor(millis(1));
                left -= hasNewRing(N1) || hasNewRing(NEWCOMER) ? 1 : 0;
            }
            story.waitFor(seconds(1.5));
            assertThat(values).as("values that join %s has read", number).isPositive();
            story.end();
            return stale;
        }

        /** Chooses keys that the new node will own. */
        private void chooseKeys() {
            Ring next = story.ringOf(N1, N2, N3, N4);
            for (int i = 0; keys.size() < 6; i++) {
                if (SimClusterSpec.order(next, key(i)).subList(0, 3).contains(NEWCOMER)) {
                    keys.add(key(i));
                }
            }
        }

        private void drawSpeeds() {
            for (int node = 0; node < 4; node++) {
                story.disk(node).setSyncMillis(millis(1) + random.nextInt(30));
                for (int other = 0; other < node; other++) {
                    int millis = random.nextInt(3) == 0 ? random.nextInt(60) : 0;
                    story.slowLink(node, other, millis);
                }
            }
        }

        private void join() {
            story.beginRingChange(N1, joining(NEWCOMER));
        }

        /** Each key is written every six milliseconds, and read by nodes that have the new ring. */
        private void request(int milli, int number) {
            Key key = keys.get(number);
            if ((milli + number) % 6 == 0) {
                write(1 + milli / 6 % 2, key);
            }
            int reader = milli % 2 == 0 ? 0 : NEWCOMER;
            if (hasNewRing(reader)) {
                read(reader, key);
            }
        }

        private boolean hasNewRing(int node) {
            return story.node(node).ring().members().epoch() == 1;
        }

        private void write(int at, Key key) {
            ValueToWrite value = bytes(9);
            OperationOptions options = w(2, STRICT);
            story.clientOf(at)
                    .put(
                            key,
                            value,
                            options,
                            outcome -> {
                                if (outcome instanceof WriteOutcome.Written written) {
                                    acknowledged.merge(
                                            key, written.version(), ClientHistoryChecker::higher);
                                }
                            });
        }

        private void read(int at, Key key) {

            Version least = acknowledged.get(key);
            story.clientOf(at).get(key, r(2, STRICT), outcome -> check(key, least, outcome));
        }

        private void check(Key key, Version least, ReadOutcome outcome) {
            if (outcome instanceof ReadOutcome.Value(Cell.Live found, var _)) {
                values++;
                if (least != null && least.isNewerThan(found.version())) {
                    stale.add(
                            "join %d: %s of %s was read after %s had been acknowledged"
                                    .formatted(number, found.version(), key, least));
                }
            }
        }
    }
}
