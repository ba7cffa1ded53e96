package dev.minidynamo.teaching.replay;

import java.util.List;
import java.util.stream.Stream;

/**
 * The part of the recorded history that a replay shows.
 *
 * @param background the beginnings of earlier faults that are still in force at {@code fromMicros}
 * @param chapters what happened from then on
 */
record ReplayExcerpt(
        List<ReplayChapter> background, List<ReplayChapter> chapters, long fromMicros) {

    /**
     * How long before its first event a replay begins, so that it shows the state before that
     * event.
     */
    private static final long LEAD_IN_MICROS = 300_000;

    /** The time in which the other nodes notice a fault. */
    private static final long NOTICED_MICROS = 4_000_000;

    /** The maximum number of chapters. If there are more, the replay begins later. */
    private static final int MAX_CHAPTERS = 200;

    /**
     * Returns the excerpt for a period, in which repeated chapters are combined.
     *
     * @param requestMicros the last request up to this time keeps its own step
     */
    static ReplayExcerpt of(
            List<ReplayChapter> chapters, long fromMicros, long toMicros, long requestMicros) {
        boolean calm = ReplayFaultCauseFinder.of(chapters, fromMicros).isEmpty();
        List<ReplayChapter> within =
                RepeatedStepCollapser.collapse(
                        chapters.stream()
                                .filter(chapter ->
                                        chapter.micros() >= fromMicros
                                                && chapter.micros() <= toMicros)
                                .dropWhile(chapter ->
                                        calm && ReplayFaultCauseFinder.isOpening(chapter))
                                .toList(),
                        requestMicros);
        int omitted = Math.max(0, within.size() - MAX_CHAPTERS);
        List<ReplayChapter> shown = within.subList(omitted, within.size());
        long limit = omitted == 0 ? fromMicros : shown.getFirst().micros();
        List<ReplayChapter> background =
                shown.isEmpty() ? List.of() : ReplayFaultCauseFinder.of(chapters, limit);
        long first = shown.isEmpty() ? toMicros : shown.getFirst().micros();
        return new ReplayExcerpt(background, shown, Math.max(first - LEAD_IN_MICROS, limit));
    }

    Stream<ReplayChapter> all() {
        return Stream.concat(background.stream(), chapters.stream());
    }

    /** Returns the time of the first picture. */
    long beginMicros() {
        return background.isEmpty() ? fromMicros : background.getFirst().micros() - LEAD_IN_MICROS;
    }

    /**
     * Whether the changes at this time are shown. Before {@code fromMicros}, only the first seconds
     * after each fault of {@code background} are shown.
     */
    boolean shows(long micros) {
        return micros >= fromMicros
                || background.stream()
                        .anyMatch(chapter ->
                                micros >= chapter.micros()
                                        && micros < chapter.micros() + NOTICED_MICROS);
    }
}
