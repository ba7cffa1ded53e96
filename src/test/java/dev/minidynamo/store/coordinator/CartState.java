package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.CartCheck.Copy;
import dev.minidynamo.store.model.Version;

import java.util.ArrayList;
import java.util.List;

/**
 * A state of {@link CartModel}.
 *
 * @param copies what each owner holds
 * @param chains what each node remembers as a coordinator
 * @param faults how many faults may still occur; the same for repeated writes and prunings
 */
record CartState(
        int clock,
        List<Copy> copies,
        List<DotChains> chains,
        List<Sent> writes,
        List<Client> clients,
        int faults,
        int repeats,
        int prunings) {

    /**
     * @param read the writes that its client had read, as bits
     * @param sent what the coordinator sends to the owners
     */
    record Write(Version version, int read, Copy sent) {}

    /** A write, with the owners to which it is under way and those that count for its client. */
    record Sent(Write write, int underWay, int stored) {}

    /**
     * @param waits the write whose answer the client awaits, or -1
     * @param context what the client has read, or an empty copy
     */
    record Client(int step, int waits, Copy context) {}

    /** Returns a list with another value at one index. */
    static <T> List<T> with(List<T> list, int index, T value) {
        List<T> changed = new ArrayList<>(list);
        changed.set(index, value);
        return List.copyOf(changed);
    }

    CartState withCopies(List<Copy> now) {
        return new CartState(clock, now, chains, writes, clients, faults, repeats, prunings);
    }

    CartState withChains(List<DotChains> now) {
        return new CartState(clock, copies, now, writes, clients, faults, repeats, prunings);
    }

    CartState withWrites(List<Sent> now) {
        return new CartState(clock, copies, chains, now, clients, faults, repeats, prunings);
    }

    CartState withClients(List<Client> now) {
        return new CartState(clock, copies, chains, writes, now, faults, repeats, prunings);
    }

    CartState withBudget(int faults, int repeats, int prunings) {
        return new CartState(clock, copies, chains, writes, clients, faults, repeats, prunings);
    }
}
