package dev.minidynamo.dashboard.copies;

import dev.minidynamo.store.model.Key;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the keys of the table: those that changed last. A new key takes the place of the one that
 * it replaces, so that no other row moves.
 */
final class RecentKeyRowSelector {

    /** Few enough to follow all rows at a glance, and to leave the hints and disks in view. */
    static final int MAX_ROWS = 8;

    /**
     * The time for which the row of a new change stays at least, so that it can be read under load.
     */
    static final long MIN_STAY_MILLIS = 5_000;

    private final List<Row> rows = new ArrayList<>();

    private record Row(Key key, long changedMillis, long staysUntilMillis) {}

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

    void update(Observation observation) {
        rows.replaceAll(row -> refreshed(row, observation));
        rows.removeIf(row ->
                isEvictable(row, observation) && !observation.changedMillis.containsKey(row.key));
        List<Key> shown = keys();
        observation.changedMillis.entrySet().stream()
                .filter(candidate -> !shown.contains(candidate.getKey()))
                .sorted(Map.Entry.<Key, Long>comparingByValue().reversed())
                .forEach(candidate -> admit(candidate.getKey(), candidate.getValue(), observation));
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
        if (replaced != null && replaced.changedMillis < changedMillis) {
            rows.set(rows.indexOf(replaced), row);
        }
    }

    private Optional<Row> nextToEvict(Observation observation) {
        return rows.stream()
                .filter(row -> isEvictable(row, observation))
                .min(
                        Comparator.comparing((Row row) -> observation.chosen.contains(row.key))
                                .thenComparingLong(Row::changedMillis));
    }

    private static boolean isEvictable(Row row, Observation observation) {
        return row.staysUntilMillis <= observation.nowMillis;
    }
}
