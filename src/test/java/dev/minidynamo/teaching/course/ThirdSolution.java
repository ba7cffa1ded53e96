package dev.minidynamo.teaching.course;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A correct node of a third design, to find false alarms. It notes each write as hints before it
 * sends it, asks one node after the other, lets a fallback with a hint answer a read, and keeps a
 * Merkle tree for each peer up to date. It also has constants that are no plain values.
 */
final class ThirdSolution extends CourseNode {

    private static final int FAN_OUT = 16;
    private static final int LEAVES = FAN_OUT * FAN_OUT;
    private static final int[] VIRTUAL_NODES = IntStream.range(0, 64).toArray();
    private static final Map<Boolean, Answer> CONFIRMATIONS =
            Map.of(true, Answer.STORED, false, Answer.IGNORED);

    private enum Answer {
        STORED,
        IGNORED,
        UNKNOWN
    }

    private record Offer(String owner, String key, Copy copy) {}

    private record Query(String key) {}

    /** Asks for the hashes of the children of an inner node; -1 is the root. */
    private record Children(String asker, int parent) {}

    private record Leaf(String asker, int number) {}

    private final TreeMap<Long, String> ring = new TreeMap<>();
    private final Map<String, long[]> leafHashes = new HashMap<>();

    ThirdSolution() {
        for (String node : nodes) {
            leafHashes.put(node, new long[LEAVES]);
            Arrays.stream(VIRTUAL_NODES).forEach(i -> ring.put(position(i + node), node));
        }
        copies.forEach(this::toggleInTrees);
    }

    @Override
    public List<String> preferenceList(long position) {
        List<String> list = new ArrayList<>();
        for (long at = position; list.size() < nodes.size(); ) {
            var next = Objects.requireNonNullElse(ring.lowerEntry(at), ring.lastEntry());
            if (!list.contains(next.getValue())) {
                list.add(next.getValue());
            }
            at = next.getKey();
        }
        return list;
    }

    private List<String> owners(String key) {
        return preferenceList(position(key)).subList(0, N);
    }

    @Override
    public void put(String key, String value, WriteClient client) {
        Copy copy = new Copy(value, now(), me);
        owners(key).forEach(owner -> keepHint(new Offer(owner, key, copy)));
        write(key, copy, 0, new ArrayList<>(), 0, client);
    }

    private void write(
            String key, Copy copy, int place, List<String> missed, int disks, WriteClient client) {
        if (disks == W) {
            client.done();
        }
        if (place == nodes.size() || (place >= N && disks >= W)) {
            client.fail(); // only the first call counts
            return;
        }
        String node = preferenceList(position(key)).get(place);
        String owner = place < N ? node : missed.getFirst();
        ask(
                node,
                new Offer(owner, key, copy),
                _ -> {
                    if (place < N) {
                        hints.remove(new Hint(owner, key), copy);
                    }
                    write(key, copy, place + 1, missed, disks + 1, client);
                },
                () -> {
                    missed.add(node);
                    write(key, copy, place + 1, missed, disks, client);
                });
    }

    @Override
    public void delete(String key, WriteClient client) {
        put(key, null, client);
    }

    @Override
    public void get(String key, ReadClient client) {
        read(key, 0, 0, null, client);
    }

    private void read(String key, int place, int answers, Copy newest, ReadClient client) {
        if (place >= N && answers >= R) {
            client.found(newest == null ? null : newest.value());
            if (newest != null) {
                for (String owner : owners(key)) {
                    ask(owner, new Offer(owner, key, newest), _ -> {}, () -> {});
                }
            }
        } else if (place == nodes.size()) {
            client.fail();
        } else {
            Runnable skip = () -> read(key, place + 1, answers, newest, client);
            ask(
                    preferenceList(position(key)).get(place),
                    new Query(key),
                    answer -> {
                        if (answer == Answer.UNKNOWN) {
                            skip.run();
                        } else {
                            read(key, place + 1, answers + 1, newer(newest, (Copy) answer), client);
                        }
                    },
                    skip);
        }
    }

    private static Copy newer(Copy one, Copy other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        if (one.time() != other.time()) {
            return one.time() > other.time() ? one : other;
        }
        return one.toString().compareTo(other.toString()) >= 0 ? one : other;
    }

    @Override
    public Object answer(Record request) {
        return switch (request) {
            case Offer offer when offer.owner.equals(me) ->
                    CONFIRMATIONS.get(keep(offer.key, offer.copy));
            case Offer offer -> keepHint(offer);
            case Query(String key) when owners(key).contains(me) -> copies.get(key);
            case Query(String key) ->
                    owners(key).stream()
                            .map(owner -> hints.get(new Hint(owner, key)))
                            .filter(Objects::nonNull)
                            .reduce(ThirdSolution::newer)
                            .map(Object.class::cast)
                            .orElse(Answer.UNKNOWN);
            case Children(String asker, int parent) -> childHashes(asker, parent);
            case Leaf(String asker, int number) -> {
                Map<String, Copy> leaf = new TreeMap<>(copies);
                leaf.keySet()
                        .removeIf(key -> leafOf(key) != number || !owners(key).contains(asker));
                yield leaf;
            }
            default -> throw new IllegalArgumentException(request.toString());
        };
    }

    private Answer keepHint(Offer offer) {
        hints.merge(new Hint(offer.owner, offer.key), offer.copy, ThirdSolution::newer);
        return Answer.STORED;
    }

    private boolean keep(String key, Copy copy) {
        Copy old = copies.get(key);
        if (newer(old, copy).equals(old)) {
            return false;
        }
        if (old != null) {
            toggleInTrees(key, old);
        }
        copies.put(key, copy);
        toggleInTrees(key, copy);
        return true;
    }

    private void toggleInTrees(String key, Copy copy) {
        owners(key).forEach(peer -> leafHashes.get(peer)[leafOf(key)] ^= position(key + copy));
    }

    private static int leafOf(String key) {
        return (int) (position(key) * LEAVES / RING_SIZE);
    }

    private long[] childHashes(String peer, int parent) {
        long[] leaves = leafHashes.get(peer);
        if (parent >= 0) {
            return Arrays.copyOfRange(leaves, parent * FAN_OUT, (parent + 1) * FAN_OUT);
        }
        return IntStream.range(0, FAN_OUT)
                .mapToLong(child -> Arrays.stream(childHashes(peer, child)).sum())
                .toArray();
    }

    @Override
    public void deliverHints() {
        hints.forEach((hint, copy) ->
                ask(
                        hint.owner(),
                        new Offer(hint.owner(), hint.key(), copy),
                        _ -> hints.remove(hint, copy),
                        () -> {}));
    }

    @Override
    public void compareWith(String peer) {
        compare(peer, -1);
    }

    private void compare(String peer, int parent) {
        ask(
                peer,
                new Children(me, parent),
                (long[] theirs) -> {
                    long[] mine = childHashes(peer, parent);
                    IntStream.range(0, FAN_OUT)
                            .filter(child -> mine[child] != theirs[child])
                            .forEach(child -> descend(peer, parent, child));
                },
                () -> {});
    }

    private void descend(String peer, int parent, int child) {
        if (parent < 0) {
            compare(peer, child);
        } else {
            Leaf request = new Leaf(me, parent * FAN_OUT + child);
            ask(peer, request, (Map<String, Copy> leaf) -> leaf.forEach(this::keep), () -> {});
        }
    }
}
