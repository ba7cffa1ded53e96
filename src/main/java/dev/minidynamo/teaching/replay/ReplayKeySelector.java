package dev.minidynamo.teaching.replay;

import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.dashboard.copies.TrafficKeys;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the keys of a replay, and its beginning.
 *
 * @param fromMicros the time from which on the nodes have noted everything about these keys
 */
record ReplayKeySelector(List<Key> keys, long fromMicros) {

    /**
     * The maximum number of keys in a replay. Each node shows its copy of each key, so more keys
     * would crowd the picture.
     */
    private static final int MAX_SHOWN = 4;

    /**
     * The maximum number of keys that are considered. It bounds the time that the selection takes
     * if clients have used many keys.
     */
    private static final int MAX_EXAMINED = 100;

    /**
     * Selects the key that the viewer has chosen. If there is none, selects the keys that the
     * latest fault has affected, followed by the keys that clients have used last. At most one key
     * of the dashboard's steady traffic is selected, and only if no other key can take the first
     * place.
     *
     * @param all the history of all keys
     */
    static ReplayKeySelector of(MergedReplayNotes all, ReplayBuilder.Choice choice) {
        if (choice.key() != null) {
            Key key = HiddenKey.clientKeyOf(choice.key());
            return new ReplayKeySelector(
                    List.of(key), Math.max(choice.fromMicros(), completeFrom(all, key, choice)));
        }
        List<UsedKey> affected = complete(all, affected(all, choice), choice);
        List<UsedKey> used = complete(all, lastUsed(all, choice), choice);
        Set<UsedKey> shown = new LinkedHashSet<>(withoutTraffic(affected));
        if (shown.isEmpty()) {
            affected.stream().limit(1).forEach(shown::add);
        }
        shown.addAll(withoutTraffic(used));
        if (shown.isEmpty()) {
            used.stream().limit(1).forEach(shown::add);
        }
        long from =
                shown.stream()
                        .mapToLong(UsedKey::completeFrom)
                        .findFirst()
                        .orElse(choice.fromMicros());
        List<Key> keys =
                shown.stream()
                        .filter(usedKey -> usedKey.completeFrom <= from)
                        .map(UsedKey::key)
                        .toList();
        return new ReplayKeySelector(
                keys.stream()
                        .filter(key -> !ScenarioKeyNames.isSuperseded(key, keys))
                        .limit(MAX_SHOWN)
                        .toList(),
                from);
    }

    private record UsedKey(Key key, long completeFrom) {}

    private static List<Key> affected(MergedReplayNotes all, ReplayBuilder.Choice choice) {
        List<ReplayChapter> chapters =
                ReplayEventExtractor.of(
                        all, ProcessEventTimeAligner.corrected(all), new NodeCopyHistory(all));
        LatestFault fault = LatestFault.of(chapters, choice.faultMicros());
        return fault == null
                ? List.of()
                : fault.affectedKeys(chapters, choice.fromMicros(), choice.toMicros());
    }

    /** Returns the keys that clients used within a time, the last one first. */
    private static List<Key> lastUsed(MergedReplayNotes all, ReplayBuilder.Choice choice) {
        return all.notes().reversed().stream()
                .filter(note ->
                        note.micros() >= choice.fromMicros() && note.micros() <= choice.toMicros())
                .filter(note -> note.note() instanceof Note.Asked)
                .map(note -> ((Note.Asked) note.note()).key())
                .distinct()
                .toList();
    }

    /**
     * Examines the first {@link #MAX_EXAMINED} keys, and returns those for which the nodes have
     * complete notes from some time until the end of the replay.
     */
    private static List<UsedKey> complete(
            MergedReplayNotes all, List<Key> keys, ReplayBuilder.Choice choice) {
        return keys.stream()
                .limit(MAX_EXAMINED)
                .map(key ->
                        new UsedKey(
                                key, Math.max(choice.fromMicros(), completeFrom(all, key, choice))))
                .filter(usedKey -> usedKey.completeFrom <= choice.toMicros())
                .toList();
    }

    private static List<UsedKey> withoutTraffic(List<UsedKey> keys) {
        return keys.stream().filter(usedKey -> !TrafficKeys.contains(usedKey.key)).toList();
    }

    /**
     * Returns the time from which on all nodes have noted everything about a key. A busy node notes
     * only some keys. Returns {@link Long#MAX_VALUE} if a node still skips this key at the end of
     * the replay. Load after that end does not matter.
     */
    private static long completeFrom(MergedReplayNotes all, Key key, ReplayBuilder.Choice choice) {
        int bits = Long.numberOfTrailingZeros(key.token());
        Map<Integer, Long> from = new LinkedHashMap<>();
        for (MergedReplayNotes.TimedNote timed : all.notes()) {
            if (timed.note() instanceof Note.Thinned(int zeroBits)
                    && timed.micros() <= choice.toMicros()) {
                long last = from.getOrDefault(timed.process(), Long.MIN_VALUE);
                long now = last == Long.MAX_VALUE ? timed.micros() : last;
                from.put(timed.process(), zeroBits > bits ? Long.MAX_VALUE : now);
            }
        }
        for (MergedReplayNotes.Run run : all.runs()) {
            boolean ended =
                    all.runs().stream()
                            .anyMatch(later ->
                                    later.node().equals(run.node())
                                            && later.firstMicros() > run.lastMicros());
            if (ended) {
                from.computeIfPresent(run.process(), (_, last) -> Math.min(last, run.lastMicros()));
            }
        }
        return from.values().stream().reduce(Long.MIN_VALUE, Math::max);
    }
}
