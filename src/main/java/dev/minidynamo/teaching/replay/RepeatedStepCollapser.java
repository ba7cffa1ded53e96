package dev.minidynamo.teaching.replay;

import dev.minidynamo.dashboard.copies.TrafficKeys;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.replay.capture.Note.Operation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Combines the chapters of busy keys, so that a replay does not have a step for each of their
 * requests. After each fault, the first chapter of each kind keeps its own step: the first failed
 * request, the first hint for a node and the write that caused it, and the first delivery. All
 * other chapters up to the next step are summarized together.
 */
final class RepeatedStepCollapser {

    /**
     * A key with more than this many requests counts as busy. People who use the console seldom
     * send so many.
     */
    private static final int MAX_SINGLE_REQUESTS = 12;

    /** Up to this many reads of a busy key between two steps are shown without a sentence. */
    private static final int MAX_UNTOLD_READS = 2;

    private RepeatedStepCollapser() {}

    /**
     * Returns the chapters after combining the repeated ones.
     *
     * @param requestMicros the last request up to this time keeps its own step
     */
    static List<ReplayChapter> collapse(List<ReplayChapter> chapters, long requestMicros) {
        BitSet single = single(chapters);
        int wanted =
                last(
                        chapters,
                        chapters.size(),
                        chapter -> isRequest(chapter) && chapter.micros() <= requestMicros);
        if (wanted >= 0) {
            single.set(wanted);
        }
        List<ReplayChapter> collapsed = new ArrayList<>();
        for (int from = 0; from < chapters.size(); ) {
            int next = single.nextSetBit(from);
            int end = next < 0 ? chapters.size() : next;
            addRepeated(collapsed, chapters.subList(from, end));
            if (next >= 0) {
                collapsed.add(chapters.get(next));
            }
            from = end + 1;
        }
        return collapsed;
    }

    /** Returns the indexes of the chapters that keep their own step. */
    private static BitSet single(List<ReplayChapter> chapters) {
        Map<Key, Integer> requests = new HashMap<>();
        for (ReplayChapter chapter : chapters) {
            if (chapter.key() != null && isRequest(chapter)) {
                requests.merge(chapter.key(), 1, Integer::sum);
            }
        }
        BitSet single = new BitSet();
        Set<List<Object>> described = new HashSet<>();
        for (int i = 0; i < chapters.size(); i++) {
            ReplayChapter chapter = chapters.get(i);
            Key key = chapter.key();
            if (key == null) {
                single.set(i);
                if (beginsAnotherSituation(chapter.event())) {
                    described.clear();
                }
            } else if (!TrafficKeys.contains(key)
                    && requests.getOrDefault(key, 0) <= MAX_SINGLE_REQUESTS) {
                single.set(i);
            } else if (described.addAll(kinds(key, chapter.event()))) {
                single.set(i);
                single.set(cause(chapters, i));
            }
        }
        return single;
    }

    private static boolean beginsAnotherSituation(ReplayEvent event) {
        return event instanceof ReplayEvent.ProcessChange change
                ? LatestFault.isFault(change.state())
                : !(event instanceof ReplayEvent.Suspicion);
    }

    /** Returns the kinds to which a chapter belongs; none for a successful request. */
    private static List<List<Object>> kinds(Key key, ReplayEvent event) {
        return switch (event) {
            case ReplayEvent.Request request when !request.isSuccessful() ->
                    List.of(List.of(key, request.hasFailed() ? "failure" : "false condition"));
            case ReplayEvent.ProposedAgain _ -> List.of(List.of(key, "proposal"));
            case ReplayEvent.HintKept hint -> List.of(List.of(key, "hint", hint.target()));
            case ReplayEvent.Delivery delivery -> {
                List<Object> any = List.of(key, delivery.path(), delivery.to());
                yield delivery.needless()
                        ? List.of(any)
                        : List.of(any, List.of(any, delivery.from()));
            }
            default -> List.of();
        };
    }

    /**
     * If the chapter at {@code index} is about a hint, returns the index of the write that caused
     * the hint. Returns {@code index} for any other chapter, or if there is no such write.
     */
    private static int cause(List<ReplayChapter> chapters, int index) {
        ReplayChapter chapter = chapters.get(index);
        if (!(chapter.event() instanceof ReplayEvent.HintKept hint)) {
            return index;
        }
        Predicate<ReplayChapter> isWrite =
                one ->
                        Objects.equals(one.key(), chapter.key())
                                && one.event() instanceof ReplayEvent.Request request
                                && request.operation() != Operation.READ;
        // A late hint can follow the next write. The hint of a cart can contain several writes.
        int same =
                last(
                        chapters,
                        index,
                        one ->
                                one.event() instanceof ReplayEvent.Request request
                                        && request.what().equals(hint.what()));
        int write = same < 0 ? last(chapters, index, isWrite) : same;
        return write < 0 ? index : write;
    }

    /**
     * Adds repeated chapters as one step. If the previous step is about no key, such as a fault,
     * they become part of that step instead. A few successful reads are left out.
     */
    private static void addRepeated(List<ReplayChapter> collapsed, List<ReplayChapter> repeated) {
        ReplayChapter last = collapsed.isEmpty() ? null : collapsed.getLast();
        if (repeated.isEmpty() || (last != null && areFewReads(repeated))) {
            return;
        }
        ReplayEvent.Repeated all = new ReplayEvent.Repeated(List.copyOf(repeated));
        Key key = repeated.getLast().key();
        if (last != null && last.key() == null) {
            collapsed.set(
                    collapsed.size() - 1,
                    new ReplayChapter(
                            last.micros(), key, new ReplayEvent.Continued(last.event(), all)));
        } else {
            ReplayChapter first = repeated.getFirst();
            collapsed.add(
                    repeated.size() == 1 ? first : new ReplayChapter(first.micros(), key, all));
        }
    }

    private static boolean areFewReads(List<ReplayChapter> chapters) {
        return chapters.size() <= MAX_UNTOLD_READS
                && chapters.stream()
                        .allMatch(chapter ->
                                chapter.event() instanceof ReplayEvent.Request request
                                        && request.operation() == Operation.READ
                                        && request.isSuccessful());
    }

    private static boolean isRequest(ReplayChapter chapter) {
        return chapter.event() instanceof ReplayEvent.Request;
    }

    /** Returns the index of the last wanted chapter before {@code end}, or -1. */
    private static int last(
            List<ReplayChapter> chapters, int end, Predicate<ReplayChapter> isWanted) {
        int index = end - 1;
        while (index >= 0 && !isWanted.test(chapters.get(index))) {
            index--;
        }
        return index;
    }
}
