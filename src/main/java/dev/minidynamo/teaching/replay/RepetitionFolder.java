package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.replay.capture.Note.Wish;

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
 * Folds the chapters of busy keys. After each fault, the first chapter of each kind keeps its step:
 * the first failed request, the first hint for a node and the write that caused it, the first
 * delivery. All others, up to the next step, are told together.
 */
final class RepetitionFolder {

    /** A key with more requests is busy. People who use the console seldom send as many. */
    private static final int MAX_SINGLE_REQUESTS = 12;

    /** Up to this many reads of a busy key between two steps are shown without a sentence. */
    private static final int MAX_UNTOLD_READS = 2;

    private RepetitionFolder() {}

    /**
     * Returns the folded chapters.
     *
     * @param requestMicros the last request by this time keeps its step
     */
    static List<Chapter> fold(List<Chapter> chapters, long requestMicros) {
        BitSet single = single(chapters);
        int wanted =
                last(
                        chapters,
                        chapters.size(),
                        one -> isRequest(one) && one.micros() <= requestMicros);
        if (wanted >= 0) {
            single.set(wanted);
        }
        List<Chapter> folded = new ArrayList<>();
        for (int from = 0; from < chapters.size(); ) {
            int next = single.nextSetBit(from);
            int end = next < 0 ? chapters.size() : next;
            addRepeated(folded, chapters.subList(from, end));
            if (next >= 0) {
                folded.add(chapters.get(next));
            }
            from = end + 1;
        }
        return folded;
    }

    /** Returns the indexes of the chapters that keep their own step. */
    private static BitSet single(List<Chapter> chapters) {
        Map<Key, Integer> requests = new HashMap<>();
        for (Chapter one : chapters) {
            if (one.key() != null && isRequest(one)) {
                requests.merge(one.key(), 1, Integer::sum);
            }
        }
        BitSet single = new BitSet();
        Set<List<Object>> told = new HashSet<>();
        for (int i = 0; i < chapters.size(); i++) {
            Chapter one = chapters.get(i);
            Key key = one.key();
            if (key == null) {
                single.set(i);
                if (beginsAnotherSituation(one.what())) {
                    told.clear();
                }
            } else if (!ShownKeys.isTraffic(key)
                    && requests.getOrDefault(key, 0) <= MAX_SINGLE_REQUESTS) {
                single.set(i);
            } else if (told.addAll(kinds(key, one.what()))) {
                single.set(i);
                single.set(cause(chapters, i));
            }
        }
        return single;
    }

    private static boolean beginsAnotherSituation(Happening what) {
        return what instanceof Happening.Life life
                ? LatestFault.isFault(life.state())
                : !(what instanceof Happening.Suspicion);
    }

    /** Returns the kinds to which a chapter belongs; none for a successful request. */
    private static List<List<Object>> kinds(Key key, Happening what) {
        return switch (what) {
            case Happening.Request request when !request.isSuccessful() ->
                    List.of(List.of(key, "failure"));
            case Happening.HintKept hint -> List.of(List.of(key, "hint", hint.target()));
            case Happening.Delivery one -> {
                List<Object> any = List.of(key, one.way(), one.to());
                yield one.needless() ? List.of(any) : List.of(any, List.of(any, one.from()));
            }
            default -> List.of();
        };
    }

    /** Returns the index of the write that has caused a hint; otherwise the given index. */
    private static int cause(List<Chapter> chapters, int index) {
        Chapter chapter = chapters.get(index);
        if (!(chapter.what() instanceof Happening.HintKept hint)) {
            return index;
        }
        Predicate<Chapter> isWrite =
                one ->
                        Objects.equals(one.key(), chapter.key())
                                && one.what() instanceof Happening.Request request
                                && request.wish() != Wish.READ;
        // A late hint can follow the next write. The hint of a cart can contain several writes.
        int same =
                last(
                        chapters,
                        index,
                        one ->
                                one.what() instanceof Happening.Request request
                                        && request.what().equals(hint.what()));
        int write = same < 0 ? last(chapters, index, isWrite) : same;
        return write < 0 ? index : write;
    }

    /** Adds repeated chapters as a step, or to the last step if its picture shows no value. */
    private static void addRepeated(List<Chapter> folded, List<Chapter> repeated) {
        Chapter last = folded.isEmpty() ? null : folded.getLast();
        if (repeated.isEmpty() || (last != null && areFewReads(repeated))) {
            return;
        }
        Happening.Repeated all = new Happening.Repeated(List.copyOf(repeated));
        Key key = repeated.getLast().key();
        if (last != null && last.key() == null) {
            folded.set(
                    folded.size() - 1,
                    new Chapter(last.micros(), key, new Happening.Continued(last.what(), all)));
        } else {
            Chapter first = repeated.getFirst();
            folded.add(repeated.size() == 1 ? first : new Chapter(first.micros(), key, all));
        }
    }

    private static boolean areFewReads(List<Chapter> chapters) {
        return chapters.size() <= MAX_UNTOLD_READS
                && chapters.stream()
                        .allMatch(one ->
                                one.what() instanceof Happening.Request request
                                        && request.wish() == Wish.READ
                                        && request.isSuccessful());
    }

    private static boolean isRequest(Chapter chapter) {
        return chapter.what() instanceof Happening.Request;
    }

    /** Returns the index of the last wanted chapter before {@code end}, or -1. */
    private static int last(List<Chapter> chapters, int end, Predicate<Chapter> isWanted) {
        int index = end - 1;
        while (index >= 0 && !isWanted.test(chapters.get(index))) {
            index--;
        }
        return index;
    }
}
