package dev.minidynamo.store.coordinator;

import static dev.minidynamo.store.coordinator.CartState.with;

import dev.minidynamo.store.coordinator.CartCheck.Copy;
import dev.minidynamo.store.coordinator.CartSetting.Fault;
import dev.minidynamo.store.coordinator.CartSetting.Kind;
import dev.minidynamo.store.coordinator.CartState.Client;
import dev.minidynamo.store.coordinator.CartState.Sent;
import dev.minidynamo.store.coordinator.CartState.Write;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.CellMerge;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tries every order of events for the writes of one cart, with the store's own {@link CellMerge}
 * and {@link DotChains}. There are three owners, W=2, and two clients. A client may get a 503 and
 * repeat its write, and one fault may occur.
 *
 * <p>Merging commutes. So a message need not arrive before somebody looks at the owner's copy,
 * which saves most of the states.
 */
final class CartModel {

    private static final int OWNERS = 3;
    private static final int ALL = (1 << OWNERS) - 1;
    private static final int W = 2;
    private static final int[][] PAIRS = {{0, 1}, {0, 2}, {1, 2}};

    private record Pair(Object a, Object b) {}

    private final CartSetting setting;
    private final Map<Pair, Copy> known = new HashMap<>();
    private final Map<Pair, Copy> joined = new HashMap<>();
    private final Map<Pair, String> checked = new HashMap<>();
    private final Copy unread = new Copy(Siblings.NONE, 0);
    private final Copy damaged = new Copy(Siblings.NONE, 0);
    private final Map<CartState, Pair> cameFrom = new HashMap<>();
    private final Deque<CartState> next = new ArrayDeque<>();

    CartModel(CartSetting setting) {
        this.setting = setting;
    }

    int states() {
        return cameFrom.size();
    }

    private CartState start() {
        Copy empty = copy(Siblings.NONE, 0);
        List<Copy> copies = List.of(empty, empty, empty);
        List<DotChains> chains = List.of(forgotten(0), forgotten(1), forgotten(2));
        List<Client> clients = Collections.nCopies(2, new Client(0, -1, unread));
        int faults = setting.fault() == Fault.NONE ? 0 : 1;
        return new CartState(0, copies, chains, List.of(), clients, 0, 0, 0)
                .withBudget(faults, setting.repeats(), setting.prunings());
    }

    /** Returns the events that lead to a wrong state, and what is wrong; empty if there is none. */
    List<String> search() {
        found(start(), new Pair(null, "start"));
        while (!next.isEmpty()) {
            CartState state = next.remove();
            String wrong = wrong(state);
            if (!wrong.isEmpty()) {
                return path(state, wrong);
            }
            if (state.faults() + state.prunings() > 0 || !areClientsDone(state)) {
                follow(state, (what, then) -> found(then, new Pair(state, what)));
            }
        }
        return List.of();
    }

    private void found(CartState state, Pair from) {
        if (cameFrom.putIfAbsent(state, from) == null) {
            next.add(state);
        }
    }

    private List<String> path(CartState end, String wrong) {
        List<String> path = new ArrayList<>(List.of(wrong));
        for (Object at = end; at != null; at = cameFrom.get(at).a) {
            path.addFirst((String) cameFrom.get(at).b);
        }
        return path;
    }

    private boolean areClientsDone(CartState state) {
        return IntStream.range(0, 2)
                .allMatch(c -> state.clients().get(c).step() == setting.kinds().get(c).size());
    }

    private static DotChains forgotten(int number) {
        return new DotChains(1_000 * number, 0, List.of());
    }

    private Copy copy(Siblings cell, int made) {
        return known.computeIfAbsent(new Pair(cell, made), _ -> new Copy(cell, made));
    }

    private Copy join(Copy a, Copy b) {
        if (a == damaged) {
            return b; // The next cell replaces a damaged record.
        }
        Pair both = new Pair(a, b);
        return joined.computeIfAbsent(
                both, _ -> copy(Siblings.of(CellMerge.join(a.cell, b.cell)), a.made | b.made));
    }

    // ---- events

    private void follow(CartState state, BiConsumer<String, CartState> found) {
        for (int c = 0; c < 2; c++) {
            Client client = state.clients().get(c);
            if (client.waits() >= 0) {
                answer(state, c, found);
            } else if (client.step() < setting.kinds().get(c).size()) {
                boolean adds = setting.kinds().get(c).get(client.step()) == Kind.ADD;
                if (adds || client.context() != unread) {
                    put(state, c, found);
                } else {
                    read(state, c, found);
                }
            }
        }
        if (state.faults() > 0) {
            fail(state.withBudget(0, state.repeats(), state.prunings()), found);
        }
        if (state.prunings() > 0) {
            prune(state, found);
        }
    }

    /** A client reads one owner, which is the worst case. */
    private void read(CartState state, int c, BiConsumer<String, CartState> found) {
        for (int owner = 0; owner < OWNERS; owner++) {
            for (CartState then : arrivals(state, owner)) {
                Copy held = then.copies().get(owner);
                if (held != damaged) {
                    Copy context = copy(setting.contextOf(held.cell), held.made);
                    Client client = new Client(then.clients().get(c).step(), -1, context);
                    found.accept(
                            "client " + c + " reads n" + owner,
                            then.withClients(with(then.clients(), c, client)));
                }
            }
        }
    }

    /** A coordinator gets a write. It may first read two owners, if that teaches it something. */
    private void put(CartState state, int c, BiConsumer<String, CartState> found) {
        int at = coordinator(state.clients().get(c), c);
        DotChains chains = state.chains().get(at);
        send(state, c, found);
        for (int[] pair : chains.all().isEmpty() ? new int[0][] : PAIRS) {
            for (CartState then : arrivals(state, pair)) {
                Copy a = then.copies().get(pair[0]);
                Copy b = then.copies().get(pair[1]);
                DotChains learnt = chains.learn(List.of(a.cell, b.cell), W);
                if (a != damaged && b != damaged && !learnt.equals(chains)) {
                    send(then.withChains(with(then.chains(), at, learnt)), c, found);
                }
            }
        }
    }

    private int coordinator(Client client, int c) {
        int repeated = client.waits() >= 0 ? 1 : 0;
        return (setting.at().get(c).get(client.step()) + repeated) % OWNERS;
    }

    private void send(CartState state, int c, BiConsumer<String, CartState> found) {
        Client client = state.clients().get(c);
        int at = coordinator(client, c);
        int clock = state.clock() + 1;
        int bit = 1 << state.writes().size();
        Version stamp = new Version(clock, new NodeId("n" + at), 0);
        DotChains chains = state.chains().get(at).next(client.context().cell, stamp);
        Version version = chains.last();
        Siblings seen = client.context().cell.including(version);
        Cell.Live value = new Cell.Live(version, new byte[0], "", Cell.NEVER);
        int made = client.context().made | bit;
        Write write = new Write(version, client.context().made, copy(seen.adding(value), made));
        Client waiting = new Client(client.step(), state.writes().size(), copy(seen, made));
        found.accept(
                "client " + c + " writes " + version + " through n" + at,
                new CartState(
                        clock,
                        state.copies(),
                        with(state.chains(), at, chains),
                        Stream.concat(state.writes().stream(), Stream.of(new Sent(write, ALL, 0)))
                                .toList(),
                        with(state.clients(), c, waiting),
                        state.faults(),
                        state.repeats(),
                        state.prunings()));
    }

    /** A client gets its answer: 204 once two owners have stored the write, or 503 before that. */
    private void answer(CartState state, int c, BiConsumer<String, CartState> found) {
        Client client = state.clients().get(c);
        int waits = client.waits();
        int missing = Math.max(0, W - Integer.bitCount(state.writes().get(waits).stored()));
        for (int owners = 0; owners <= ALL; owners++) {
            boolean underWay = (owners & ~state.writes().get(waits).underWay()) == 0;
            if (underWay && Integer.bitCount(owners) == missing) {
                CartState then = state;
                for (int i = 0; i < OWNERS; i++) {
                    then = (owners >> i & 1) == 0 ? then : arrive(then, i, 1 << waits);
                }
                Sent sent = then.writes().get(waits);
                then =
                        then.withWrites(
                                with(
                                        then.writes(),
                                        waits,
                                        new Sent(sent.write(), sent.underWay(), ALL)));
                found.accept(
                        "204 for write " + waits,
                        then.withClients(
                                with(
                                        then.clients(),
                                        c,
                                        new Client(client.step() + 1, -1, unread))));
            }
        }
        if (missing > 0 && state.repeats() > 0) {
            Sent sent = state.writes().get(waits);
            CartState then =
                    state.withWrites(
                            with(
                                    state.writes(),
                                    waits,
                                    new Sent(sent.write(), sent.underWay(), 0)));
            put(then.withBudget(state.faults(), state.repeats() - 1, state.prunings()), c, found);
        }
    }

    /** Some of the writes under way arrive at an owner. */
    private CartState arrive(CartState state, int owner, int which) {
        Copy copy = state.copies().get(owner);
        List<Sent> writes = new ArrayList<>(state.writes());
        for (int k = 0; k < writes.size(); k++) {
            if ((which >> k & 1) == 1) {
                Sent sent = writes.get(k);
                int waiting = k;
                boolean awaited =
                        state.clients().stream().anyMatch(client -> client.waits() == waiting);
                int stored = awaited ? sent.stored() | 1 << owner : sent.stored();
                copy = join(copy, sent.write().sent());
                writes.set(k, new Sent(sent.write(), sent.underWay() & ~(1 << owner), stored));
            }
        }
        return state.withCopies(with(state.copies(), owner, copy)).withWrites(List.copyOf(writes));
    }

    /** Returns all states in which something may have arrived before these owners are looked at. */
    private List<CartState> arrivals(CartState state, int... owners) {
        List<CartState> states = List.of(state);
        for (int owner : owners) {
            int pending = pending(state, owner);
            List<CartState> then = new ArrayList<>();
            for (CartState one : states) {
                for (int which = pending; ; which = (which - 1) & pending) {
                    then.add(which == 0 ? one : arrive(one, owner, which));
                    if (which == 0) {
                        break;
                    }
                }
            }
            states = then;
        }
        return states;
    }

    private static int pending(CartState state, int owner) {
        int pending = 0;
        for (int k = 0; k < state.writes().size(); k++) {
            pending |= (state.writes().get(k).underWay() >> owner & 1) << k;
        }
        return pending;
    }

    private void fail(CartState state, BiConsumer<String, CartState> found) {
        for (int i = 0; i < OWNERS; i++) {
            switch (setting.fault()) {
                case NONE -> {}
                case LOST_MESSAGE -> loseMessages(state, i, found);
                case RESTART -> found.accept("n" + i + " restarts", restart(state, i));
                case DAMAGED_RECORD -> {
                    for (CartState then : arrivals(state, i)) {
                        found.accept(
                                "the record of n" + i + " is damaged",
                                then.withCopies(with(then.copies(), i, damaged)));
                    }
                }
                case LOST_DISK -> {
                    for (CartState then : arrivals(state, 0, 1, 2)) {
                        Copy others =
                                join(
                                        then.copies().get((i + 1) % 3),
                                        then.copies().get((i + 2) % 3));
                        found.accept(
                                "n" + i + " loses its disk, and copies the others",
                                restart(then.withCopies(with(then.copies(), i, others)), i));
                    }
                }
            }
        }
    }

    private static CartState restart(CartState state, int node) {
        return state.withChains(with(state.chains(), node, forgotten(state.clock() + OWNERS)));
    }

    private static void loseMessages(
            CartState state, int owner, BiConsumer<String, CartState> found) {
        for (int k = 0; k < state.writes().size(); k++) {
            Sent sent = state.writes().get(k);
            if ((sent.underWay() >> owner & 1) == 1) {
                Sent left = new Sent(sent.write(), sent.underWay() & ~(1 << owner), sent.stored());
                found.accept(
                        "write " + k + " never arrives at n" + owner,
                        state.withWrites(with(state.writes(), k, left)));
            }
        }
    }

    /** As in VectorPruner: no write up to the floor is under way, and all copies are merged. */
    private void prune(CartState state, BiConsumer<String, CartState> found) {
        CartState then = state;
        for (int k = 0; k < state.writes().size(); k++) {
            for (int i = 0; i < OWNERS; i++) {
                then = arrive(then, i, pending(then, i) & 1 << k);
            }
            Copy all = then.copies().stream().reduce(this::join).orElseThrow();
            Version floor = state.writes().get(k).write().version();
            if (!then.copies().contains(damaged) && all.cell.seen().contains(floor)) {
                Copy pruned = copy(all.cell.prunedUpTo(floor), all.made);
                CartState after = then.withCopies(with(then.copies(), 0, pruned));
                found.accept(
                        "n0 prunes up to " + k,
                        after.withBudget(state.faults(), state.repeats(), 0));
            }
        }
    }

    // ---- promise P14

    /** Returns what is wrong once everything under way has arrived; empty if nothing is. */
    private String wrong(CartState state) {
        List<Copy> there = new ArrayList<>(state.copies());
        state.writes().stream()
                .filter(sent -> sent.underWay() != 0)
                .forEach(sent -> there.add(sent.write().sent()));
        there.remove(damaged);
        int acknowledged = 0;
        for (int k = 0; k < state.writes().size(); k++) {
            boolean is = Integer.bitCount(state.writes().get(k).stored()) >= W;
            acknowledged |= is ? 1 << k : 0;
        }
        List<Write> writes = state.writes().stream().map(Sent::write).toList();
        Pair question = new Pair(Set.copyOf(there), new Pair(writes, acknowledged));
        String wrong = checked.get(question);
        if (wrong == null) {
            wrong = wrong(there, writes, acknowledged);
            checked.put(question, wrong);
        }
        return wrong;
    }

    private String wrong(List<Copy> there, List<Write> writes, int acknowledged) {
        Copy end = there.stream().reduce(this::join).orElse(unread);
        if (there.reversed().stream().reduce(this::join).orElse(unread) != end) {
            return "the owners do not become equal";
        }
        return new CartCheck(
                        writes.stream().map(Write::version).toList(),
                        writes.stream().map(Write::read).toList(),
                        setting.shortContexts())
                .wrong(end, there, acknowledged);
    }
}
