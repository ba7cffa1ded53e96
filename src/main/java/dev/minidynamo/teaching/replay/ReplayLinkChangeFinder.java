package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.ReplayEvent.Link;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes.TimedNote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the changes of the network in the notes about links. A fault has two ends, and a split
 * consists of several faults, so all notes within half a second count as one change.
 */
final class ReplayLinkChangeFinder {

    private static final long TOGETHER_MICROS = 500_000;
    private static final long NOT_BEGUN = Long.MIN_VALUE;

    private ReplayLinkChangeFinder() {}

    /** The faults that a node injects into its links from a time on. */
    record Report(long micros, NodeId node, List<Note.Fault> faults) {}

    /**
     * Returns the reports in the order of their times. The faults that a process injects end when
     * the process ends or falls silent. When a silent node answers again, the faults that it noted
     * last apply again.
     *
     * @param processEvents the events of processes, with their corrected times
     */
    static List<Report> of(List<TimedNote> notes, List<CollectedReplayNotes.Event> processEvents) {
        List<Report> noted = new ArrayList<>();
        for (TimedNote timed : notes) {
            if (timed.note() instanceof Note.Links(var faults)) {
                noted.add(new Report(timed.micros(), timed.node(), faults));
            }
        }
        List<Report> all = new ArrayList<>(noted);
        Map<NodeId, CollectedReplayNotes.State> states = new HashMap<>();
        for (CollectedReplayNotes.Event event : processEvents) {
            CollectedReplayNotes.State before = states.put(event.node(), event.state());
            List<Note.Fault> last = lastNoted(noted, event);
            if (!last.isEmpty() && event.state().isDown()) {
                all.add(new Report(event.micros(), event.node(), List.of()));
            } else if (!last.isEmpty()
                    && before == CollectedReplayNotes.State.SILENT
                    && event.state() == CollectedReplayNotes.State.UP) {
                all.add(new Report(event.micros(), event.node(), last));
            }
        }
        all.sort(Comparator.comparingLong(Report::micros));
        return all;
    }

    private static List<Note.Fault> lastNoted(
            List<Report> noted, CollectedReplayNotes.Event event) {
        return noted.reversed().stream()
                .filter(report ->
                        report.node.equals(event.node()) && report.micros <= event.micros())
                .map(Report::faults)
                .findFirst()
                .orElse(List.of());
    }

    /** Returns a chapter for each change. */
    static List<ReplayChapter> chapters(List<Report> reports) {
        List<ReplayChapter> chapters = new ArrayList<>();
        Map<NodeId, List<Note.Fault>> now = new TreeMap<>();
        ReplayEvent.Network last = new ReplayEvent.Network(List.of(), List.of());
        long began = NOT_BEGUN;
        for (int i = 0; i < reports.size(); i++) {
            Report report = reports.get(i);
            now.put(report.node(), report.faults());
            ReplayEvent.Network next = describe(now);
            if (began == NOT_BEGUN && !next.links().equals(last.links())) {
                began = report.micros();
            }
            boolean more =
                    i + 1 < reports.size() && reports.get(i + 1).micros() - TOGETHER_MICROS < began;
            if (!more) {
                if (!next.links().equals(last.links())) {
                    chapters.add(new ReplayChapter(began, null, next));
                }
                last = next;
                began = NOT_BEGUN;
            }
        }
        return chapters;
    }

    /** Describes the faults that the nodes report. A link has the faults of both of its ends. */
    static ReplayEvent.Network describe(Map<NodeId, List<Note.Fault>> reports) {
        Map<List<String>, Link> links = new TreeMap<>(ReplayLinkChangeFinder::compare);
        TreeSet<String> nodes = new TreeSet<>();
        reports.forEach((node, faults) -> {
            nodes.add(node.value());
            for (Note.Fault fault : faults) {
                nodes.add(fault.peer().value());
                boolean first = node.compareTo(fault.peer()) < 0;
                String a = (first ? node : fault.peer()).value();
                String b = (first ? fault.peer() : node).value();
                Link link = new Link(a, b, fault.cut(), fault.delayMillis(), fault.lossPercent());
                links.merge(List.of(a, b), link, ReplayLinkChangeFinder::join);
            }
        });
        List<List<String>> sides = sides(nodes, links);
        return new ReplayEvent.Network(
                sides.size() > 1 ? sides : List.of(), List.copyOf(links.values()));
    }

    private static int compare(List<String> one, List<String> other) {
        int order = one.getFirst().compareTo(other.getFirst());
        return order == 0 ? one.getLast().compareTo(other.getLast()) : order;
    }

    private static Link join(Link one, Link other) {
        return new Link(
                one.a(),
                one.b(),
                one.cut() || other.cut(),
                Math.max(one.delayMillis(), other.delayMillis()),
                Math.max(one.lossPercent(), other.lossPercent()));
    }

    /** Returns the groups of nodes that still reach each other, directly or through others. */
    private static List<List<String>> sides(Set<String> nodes, Map<List<String>, Link> links) {
        List<List<String>> sides = new ArrayList<>();
        TreeSet<String> left = new TreeSet<>(nodes);
        while (!left.isEmpty()) {
            List<String> side = new ArrayList<>(List.of(left.removeFirst()));
            for (int i = 0; i < side.size(); i++) {
                String node = side.get(i);
                List<String> reached =
                        left.stream().filter(other -> !isCut(links, node, other)).toList();
                side.addAll(reached);
                reached.forEach(left::remove);
            }
            sides.add(side.stream().sorted().toList());
        }
        return sides;
    }

    private static boolean isCut(Map<List<String>, Link> links, String a, String b) {
        Link link = links.get(a.compareTo(b) < 0 ? List.of(a, b) : List.of(b, a));
        return link != null && link.cut();
    }
}
