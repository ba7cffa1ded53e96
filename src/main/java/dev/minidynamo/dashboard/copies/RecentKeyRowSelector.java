package dev.minidynamo.dashboard.copies;

import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.store.model.Key;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the keys of the table: those that changed last. A new key takes over the row of the key
 * that it evicts, so that no other row moves. The key of a scenario never replaces a key of the
 * user.
 */
final class RecentKeyRowSelector {

    /**
     * The number of rows. They are few enough to follow at a glance, and to leave room on the
     * screen for the hints and disks.
     */
    static final int MAX_ROWS = 8;

    /**
     * The minimum time for which a key that has just changed keeps its row, so that users can read
     * the row under load.
     */
    static final long MIN_STAY_MILLIS = 5_000;

    private final List<Row> rows = new ArrayList<>();
    private List<Key> candidates = List.of();

    private record Row(Key key, long changedMillis, long staysUntilMillis) {
        Rank rank() {
            return Rank.of(key, changedMillis);
        }
    }

    /**
     * The priority of a key for a row. Keys of users rank above those of scenarios, and then newer
     * keys above older ones.
     */
    private record Rank(boolean ofUser, long changedMillis) {

        static final Comparator<Rank> ORDER =
                Comparator.comparing(Rank::ofUser).thenComparingLong(Rank::changedMillis);

        static Rank of(Key key, long changedMillis) {
            return new Rank(!ScenarioKeyNames.contains(key), changedMillis);
        }

        static Rank of(Map.Entry<Key, Long> change) {
            return of(change.getKey(), change.getValue());
        }

        boolean exceeds(Rank other) {
            return ORDER.compare(this, other) > 0;
        }
    }

    /**
     * What the nodes report at one moment.
     *
     * @param changedMillis the time of the last change of every key that some node has
     * @param chosen the keys that users have chosen. They are replaced last
     */
    record Observation(long nowMillis, Map<Key, Long> changedMillis, Set<Key> chosen) {}

    List<Key> keys() {
        return rows.stream().map(Row::key).toList();
    }

    /** Removes the row of a key at once, if it has one. */
    void remove(Key key) {
        rows.removeIf(row -> row.key.equals(key));
    }

    /** Returns the keys that may get a row next, for which all nodes must be asked. */
    List<Key> candidates() {
        return candidates;
    }

    /** Gives rows to the newest keys among those that all nodes have {@code reported}. */
    void update(Observation observation, Predicate<Key> reported) {
        rows.replaceAll(row -> refreshed(row, observation));
        rows.removeIf(row ->
                isEvictable(row, observation) && !observation.changedMillis.containsKey(row.key));
        withoutRow(observation)
                .filter(change -> reported.test(change.getKey()))
                .forEach(change -> admit(change.getKey(), change.getValue(), observation));
        Rank lowest = rows.stream().map(Row::rank).min(Rank.ORDER).orElse(new Rank(false, 0));
        candidates =
                withoutRow(observation)
                        .filter(change -> rows.size() < MAX_ROWS || Rank.of(change).exceeds(lowest))
                        .limit(MAX_ROWS)
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /**
     * Returns the keys that have no row, each with the time of its last change, highest rank first.
     */
    private Stream<Map.Entry<Key, Long>> withoutRow(Observation observation) {
        List<Key> shown = keys();
        return observation.changedMillis.entrySet().stream()
                .filter(change -> !shown.contains(change.getKey()))
                .sorted(Comparator.comparing(Rank::of, Rank.ORDER.reversed()));
    }

    private static Row refreshed(Row row, Observation observation) {
        return new Row(
                row.key,
                Math.max(row.changedMillis, observation.changedMillis.getOrDefault(row.key, 0L)),
                row.staysUntilMillis);
    }

    private void admit(Key key, long changedMillis, Observation observation) {
        boolean justChanged = observation.nowMillis - changedMillis < MIN_STAY_MILLIS;
        long staysUntil = justChanged ? observation.nowMillis + MIN_STAY_MILLIS : 0;
        Row row = new Row(key, changedMillis, staysUntil);
        if (rows.size() < MAX_ROWS) {
            rows.add(row);
            return;
        }
        Row replaced = nextToEvict(observation).orElse(null);
        if (replaced != null && row.rank().exceeds(replaced.rank())) {
            rows.set(rows.indexOf(replaced), row);
        }
    }

    private Optional<Row> nextToEvict(Observation observation) {
        return rows.stream()
                .filter(row -> isEvictable(row, observation))
                .min(
                        Comparator.comparing((Row row) -> row.rank().ofUser)
                                .thenComparing(row -> observation.chosen.contains(row.key))
                                .thenComparingLong(Row::changedMillis));
    }

    private static boolean isEvictable(Row row, Observation observation) {
        return row.staysUntilMillis <= observation.nowMillis;
    }
}
