package dev.minidynamo.store.membership.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A model of a change of the ring that tries every order of events. While the ring changes, one
 * strict write and two strict reads of a key are under way.
 *
 * <p>Messages take any time, and may arrive several times or never. So a node may be silent for
 * ever, and a coordinator may keep an old ring as long as it wants. Hints, repairs and late
 * requests may bring the written value to any node at any time. {@link PartitionCopyProgress}
 * decides who may answer.
 *
 * <p>Sets of nodes are bits; bit 0 is n1. The value 0 was there before, and 1 is the written one.
 */
@DisplayName("P5: in every order of events, strict reads do not go back while the ring changes")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RingChangeModelTest {

    private static final int NODES = 4;
    private static final int N = 3;
    private static final int N1_N2_N3 = 0b0111;
    private static final int N1_N2_N4 = 0b1011;
    private static final int N2_N3_N4 = 0b1110;

    /** Decides whether a node may answer, given its copies and N-W of the current ring. */
    private interface Rule {
        boolean mayAnswer(PartitionCopyProgress copies, int spare);
    }

    /**
     * The rings that follow each other.
     *
     * @param owners the owners of the key on each ring
     * @param w the write quorum of each ring; the read quorum is N-W+1
     * @param fenced whether a replica refuses what it has accepted on an earlier ring
     */
    private record Change(List<Integer> owners, List<Integer> w, boolean fenced, Rule rule) {

        Change(List<Integer> owners, List<Integer> w) {
            this(owners, w, true, PartitionCopyProgress::isEnough);
        }
    }

    /**
     * The write, or a read.
     *
     * @param ring the ring that its coordinator has
     * @param nodes the nodes that have stored the value or, before a read has its R answers, that
     *     have answered
     * @param floor the value that a read must at least return
     * @param storing whether a read already brings its value to W owners
     */
    private record Request(int ring, int nodes, int value, int floor, boolean storing) {}

    /**
     * @param latest the latest ring that the members have agreed on
     * @param ring the ring that each node has
     * @param held the value that each node holds
     * @param copied for each node the nodes from which it has copied the key, four bits for each
     *     earlier ring
     * @param floor the newest value that a client knows to be stored
     */
    private record State(
            int latest,
            List<Integer> ring,
            List<Integer> held,
            List<Integer> copied,
            Request write,
            @Nullable Request read,
            int reads,
            int floor) {

        State with(Request nextWrite, @Nullable Request nextRead) {
            return new State(latest, ring, held, copied, nextWrite, nextRead, reads, floor);
        }

        State holding(int node, int value) {
            List<Integer> now = set(held, node, value);
            return new State(latest, ring, now, copied, write, read, reads, floor);
        }
    }

    private static List<Integer> set(List<Integer> all, int index, int value) {
        List<Integer> changed = new ArrayList<>(all);
        changed.set(index, value);
        return List.copyOf(changed);
    }

    private static boolean has(int nodes, int node) {
        return (nodes >> node & 1) == 1;
    }

    /** One search through all states. */
    private static final class Search {

        private final Change change;
        private final Map<State, @Nullable State> before = new HashMap<>();
        private final Deque<State> next = new ArrayDeque<>();
        private @Nullable String failure;

        Search(Change change) {
            this.change = change;
        }

        /** Returns how a read can go back, or null if none can. */
        @Nullable String failure() {
            List<Integer> none = List.of(0, 0, 0, 0);
            State first = new State(0, none, none, none, new Request(0, 0, 1, 0, true), null, 0, 0);
            before.put(first, null);
            next.add(first);
            while (!next.isEmpty() && failure == null) {
                State state = next.remove();
                Consumer<State> add = following -> add(state, following);
                changeRing(state, add);
                copy(state, add);
                write(state, add);
                read(state, add);
            }
            return failure;
        }

        private void add(State from, State to) {
            if (to.reads < 2 && !before.containsKey(to)) {
                before.put(to, from);
                next.add(to);
            }
        }

        private boolean mayAnswer(State state, int node, int ring) {
            int spare = N - change.w.get(ring);
            for (int earlier = 0; earlier < ring; earlier++) {
                int owners = change.owners.get(earlier);
                boolean kept = has(owners, node);
                int whole = state.copied.get(node) >> 4 * earlier & 0b1111 | (kept ? 1 << node : 0);
                int gone = change.owners.size() == 3 && ring == 2 ? owners & ~whole & 1 : 0;
                PartitionCopyProgress copies =
                        new PartitionCopyProgress(
                                N,
                                change.w.get(earlier),
                                kept,
                                Integer.bitCount(whole),
                                Integer.bitCount(gone));
                if (!change.rule.mayAnswer(copies, spare)) {
                    return false;
                }
            }
            return has(change.owners.get(ring), node);
        }

        /** Whether a node takes part in a request whose coordinator has this ring. */
        private boolean counts(State state, int node, int ring) {
            int own = state.ring.get(node);
            return (own == ring || (own > ring && !change.fenced)) && mayAnswer(state, node, ring);
        }

        private void changeRing(State s, Consumer<State> add) {
            // Members agree to the next ring once they have this one. n1 is removed by the second
            // change, and may never hear of it.
            boolean agreed = s.ring.subList(1, NODES).stream().allMatch(ring -> ring == s.latest);
            if (s.latest + 1 < change.owners.size() && agreed) {
                add.accept(
                        new State(
                                s.latest + 1,
                                s.ring,
                                s.held,
                                s.copied,
                                s.write,
                                s.read,
                                s.reads,
                                s.floor));
            }
            for (int node = 0; node < NODES; node++) {
                int next = s.ring.get(node) + 1;
                if (next <= s.latest && (node > 0 || next == 1)) {
                    List<Integer> rings = set(s.ring, node, next);
                    add.accept(
                            new State(
                                    s.latest, rings, s.held, s.copied, s.write, s.read, s.reads,
                                    s.floor));
                }
            }
        }

        private void copy(State s, Consumer<State> add) {
            for (int to = 0; to < NODES; to++) {
                int ring = s.ring.get(to);
                boolean lacks = has(change.owners.get(ring), to) && !mayAnswer(s, to, ring);
                for (int from = 0; from < NODES && lacks; from++) {
                    int copied = s.copied.get(to);
                    for (int earlier = 0; earlier < ring; earlier++) {
                        boolean owned = has(change.owners.get(earlier), from);
                        copied |= owned ? 1 << from + 4 * earlier : 0;
                    }
                    if (from != to && s.ring.get(from) == ring && copied != s.copied.get(to)) {
                        State holding = s.holding(to, Math.max(s.held.get(to), s.held.get(from)));
                        add.accept(
                                new State(
                                        s.latest,
                                        s.ring,
                                        holding.held,
                                        set(s.copied, to, copied),
                                        s.write,
                                        s.read,
                                        s.reads,
                                        s.floor));
                    }
                }
            }
        }

        private void write(State s, Consumer<State> add) {
            Request write = s.write;
            if (write.ring < s.latest) {
                add.accept(s.with(new Request(write.ring + 1, 0, 1, 0, true), s.read));
            }
            store(s, write, (stored, holding) -> add.accept(holding.with(stored, s.read)));
            if (Integer.bitCount(write.nodes) >= change.w.get(write.ring) && s.floor == 0) {
                add.accept(
                        new State(s.latest, s.ring, s.held, s.copied, write, s.read, s.reads, 1));
            }
        }

        private interface Stored {
            void accept(Request request, State holding);
        }

        private void store(State s, Request request, Stored stored) {
            for (int node = 0; node < NODES; node++) {
                if (!has(request.nodes, node) && counts(s, node, request.ring)) {
                    int nodes = request.nodes | 1 << node;
                    stored.accept(
                            new Request(request.ring, nodes, request.value, request.floor, true),
                            s.holding(node, Math.max(s.held.get(node), request.value)));
                }
            }
        }

        private void read(State s, Consumer<State> add) {
            Request read = s.read;
            if (read != null && read.storing) {
                store(s, read, (stored, holding) -> add.accept(holding.with(s.write, stored)));
                endIfStored(s, read, add);
            }
            for (int node = 0; node < NODES; node++) {
                int ring = s.ring.get(node);
                boolean first = read == null || ring > read.ring;
                boolean further =
                        read != null
                                && ring == read.ring
                                && !read.storing
                                && !has(read.nodes, node);
                for (int value = s.held.get(node);
                        value <= 1 && (first || further) && mayAnswer(s, node, ring);
                        value++) {
                    State holding = s.holding(node, value);
                    int floor = read == null ? s.floor : read.floor;
                    Request before = first ? new Request(ring, 0, 0, floor, false) : read;
                    answered(holding, before, node, value, add);
                }
            }
        }

        private void answered(State s, Request read, int node, int value, Consumer<State> add) {
            int nodes = read.nodes | 1 << node;
            int newest = Math.max(read.value, value);
            if (Integer.bitCount(nodes) <= N - change.w.get(read.ring)) {
                Request pending = new Request(read.ring, nodes, newest, read.floor, false);
                add.accept(s.with(s.write, pending));
                return;
            }
            // At most one other node has answered, because N-W+1 is at most two.
            int others = read.value == newest ? read.nodes : 0;
            int holders = others | (value == newest ? 1 << node : 0);
            Request storing = new Request(read.ring, holders, newest, read.floor, true);
            add.accept(s.with(s.write, storing));
        }

        private void endIfStored(State s, Request read, Consumer<State> add) {
            if (Integer.bitCount(read.nodes) < change.w.get(read.ring)) {
                return;
            }
            if (read.value < read.floor) {
                StringBuilder path = new StringBuilder();
                for (State state = s; state != null; state = before.get(state)) {
                    path.insert(0, state + "\n");
                }
                failure = path.toString();
            }
            int floor = Math.max(s.floor, read.value);
            add.accept(
                    new State(
                            s.latest, s.ring, s.held, s.copied, s.write, null, s.reads + 1, floor));
        }
    }

    private static @Nullable String failure(Change change) {
        return new Search(change).failure();
    }

    private static final List<Integer> JOIN = List.of(N1_N2_N3, N1_N2_N4);
    private static final List<Integer> SAME = List.of(N1_N2_N3, N1_N2_N3);

    @Test
    void aNodeTakesThePlaceOfAnother() {
        assertThat(failure(new Change(JOIN, List.of(2, 2)))).isNull();
    }

    @Test
    void aMemberIsRemovedBeforeTheNewOneHasItsCopies() {
        List<Integer> owners = List.of(N1_N2_N3, N1_N2_N4, N2_N3_N4);
        assertThat(failure(new Change(owners, List.of(2, 2, 2)))).isNull();
    }

    @Test
    void theQuorumsChange() {
        assertThat(failure(new Change(SAME, List.of(2, 3)))).isNull();
        assertThat(failure(new Change(SAME, List.of(3, 2)))).isNull();
    }

    @Test
    @DisplayName("The model finds each fault that is planted")
    void theModelFindsPlantedFaults() {
        List<Integer> w = List.of(2, 2);
        assertThat(failure(new Change(JOIN, w, false, PartitionCopyProgress::isEnough)))
                .isNotNull();
        assertThat(failure(new Change(JOIN, w, true, (copies, _) -> copies.intactOwners() > 0)))
                .isNotNull();
        assertThat(failure(new Change(SAME, List.of(2, 3), true, (copies, _) -> copies.kept())))
                .isNotNull();
    }
}
