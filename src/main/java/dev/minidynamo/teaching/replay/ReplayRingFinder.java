package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Membership;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;

import java.util.ArrayList;
import java.util.List;

/** Finds the rings of a cluster, each at the time at which the first node adopted it. */
final class ReplayRingFinder {

    private ReplayRingFinder() {}

    record TimedRing(long micros, Membership members) {}

    /**
     * Returns the rings in their order. A ring counts only if it has had more changes than the
     * previous ring. This excludes the separate ring of a node that has yet to join.
     */
    static List<TimedRing> of(MergedReplayNotes history) {
        List<TimedRing> rings = new ArrayList<>();
        for (MergedReplayNotes.TimedNote timed : history.notes()) {
            if (timed.note() instanceof Note.Uses(Membership members)
                    && (rings.isEmpty()
                            || members.changes() > rings.getLast().members().changes())) {
                rings.add(new TimedRing(timed.micros(), members));
            }
        }
        return rings;
    }
}
