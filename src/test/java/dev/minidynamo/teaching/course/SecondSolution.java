package dev.minidynamo.teaching.course;

import dev.minidynamo.store.ports.Scheduler;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A correct node that differs from course/Dynamo.java wherever it can, to find false alarms. It has
 * no ring, waits for all owners, uses fallbacks only if it must, keeps the other hints itself,
 * stores a mark for missing keys, and pulls whole buckets.
 */
class SecondSolution extends CourseNode {

    private static final int BUCKETS = 64;
    private static final Copy MISSING = new Copy(null, -1, "");
    private static final Comparator<Copy> ORDER =
            Comparator.comparing(Copy::time).thenComparing(Copy::writer, Comparator.reverseOrder());

    private record Merge(String owner, Map<String, Copy> copies) {}

    private record Lookup(String key) {}

    private record Pull(String asker, long[] hashes) {}

    @Override
    public List<String> preferenceList(long position) {
        return nodes.stream()
                .sorted(Comparator.comparing(node -> position(position + node)))
                .toList();
    }

    private List<String> owners(String key) {
        return preferenceList(position(key)).subList(0, N);
    }

    /** Passes the answers on when every owner has answered or is silent. */
    private void askOwners(
            String key, Function<String, Record> request, Consumer<Map<String, Object>> then) {
        Map<String, Object> answers = new HashMap<>();
        Runnable finished = Scheduler.countdown(N, () -> then.accept(answers));
        for (String owner : owners(key)) {
            Consumer<Object> answered = answer -> answers.put(owner, answer);
            ask(owner, request.apply(owner), answered.andThen(_ -> finished.run()), finished);
        }
    }

    @Override
    public void put(String key, String value, WriteClient client) {
        Map<String, Copy> write = Map.of(key, new Copy(value, now(), me));
        askOwners(
                key,
                owner -> new Merge(owner, write),
                answers -> {
                    Deque<Merge> missed = new ArrayDeque<>();
                    owners(key).stream()
                            .filter(owner -> !answers.containsKey(owner))
                            .forEach(owner -> missed.add(new Merge(owner, write)));
                    missed.forEach(this::answer);
                    List<String> fallbacks = preferenceList(position(key)).subList(N, nodes.size());
                    complete(missed, fallbacks, client);
                });
    }

    private void complete(Deque<Merge> missed, List<String> fallbacks, WriteClient client) {
        if (N - missed.size() >= W) {
            client.done();
        } else if (fallbacks.isEmpty()) {
            client.fail();
        } else {
            Runnable next = () -> complete(missed, fallbacks.subList(1, fallbacks.size()), client);
            Consumer<Object> stored = _ -> missed.pop();
            ask(fallbacks.getFirst(), missed.peek(), stored.andThen(_ -> next.run()), next);
        }
    }

    @Override
    public void delete(String key, WriteClient client) {
        put(key, null, client);
    }

    @Override
    public void get(String key, ReadClient client) {
        askOwners(
                key,
                _ -> new Lookup(key),
                answers -> {
                    if (answers.size() < R) {
                        client.fail();
                        return;
                    }
                    Copy newest = answers.values().stream().map(Copy.class::cast).max(ORDER).get();
                    askOwners(
                            key,
                            owner -> new Merge(owner, Map.of(key, newest)),
                            _ -> client.found(newest.value()));
                });
    }

    @Override
    public Object answer(Record request) {
        if (request instanceof Merge(String owner, Map<String, Copy> sent)) {
            var newer = BinaryOperator.maxBy(ORDER);
            if (owner.equals(me)) {
                sent.forEach((key, copy) -> copies.merge(key, copy, newer));
            } else {
                sent.forEach((key, copy) -> hints.merge(new Hint(owner, key), copy, newer));
            }
            return null;
        }
        if (request instanceof Pull(String asker, long[] theirs)) {
            long[] mine = hashes(asker);
            Map<String, Copy> differing = sharedWith(asker);
            differing.keySet().removeIf(key -> mine[bucket(key)] == theirs[bucket(key)]);
            return new Merge(asker, differing);
        }
        return copies.getOrDefault(((Lookup) request).key, MISSING);
    }

    @Override
    public void deliverHints() {
        for (String owner : nodes) {
            Map<String, Copy> batch = new HashMap<>();
            hints.keySet().stream()
                    .filter(hint -> hint.owner().equals(owner))
                    .forEach(hint -> batch.put(hint.key(), hints.get(hint)));
            if (!batch.isEmpty()) {
                ask(
                        owner,
                        new Merge(owner, batch),
                        _ -> batch.forEach((key, copy) -> hints.remove(new Hint(owner, key), copy)),
                        () -> {});
            }
        }
    }

    @Override
    public void compareWith(String peer) {
        ask(peer, new Pull(me, hashes(peer)), (Merge merge) -> answer(merge), () -> {});
    }

    private long[] hashes(String peer) {
        long[] hashes = new long[BUCKETS];
        sharedWith(peer).forEach((key, copy) -> hashes[bucket(key)] ^= position(key + copy));
        return hashes;
    }

    private Map<String, Copy> sharedWith(String peer) {
        Map<String, Copy> shared = new HashMap<>(copies);
        shared.keySet().removeIf(key -> !owners(key).contains(peer));
        return shared;
    }

    private static int bucket(String key) {
        return (int) (position(key) % BUCKETS);
    }
}
