package dev.minidynamo.server.log;

import dev.minidynamo.store.NodeProblem;

import org.slf4j.event.Level;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Logs the beginning and the end of each lasting problem. */
final class ProblemLines {
    private final LogLines lines;
    private final Map<String, LoggedState> states = new LinkedHashMap<>();
    private String obstacleToCatchingUp = "";

    ProblemLines(LogLines lines) {
        this.lines = lines;
    }

    void check(List<NodeProblem> problems, long nowMillis) {
        List<String> subjects = problems.stream().map(NodeProblem::subject).toList();
        states.forEach((subject, state) -> {
            if (!subjects.contains(subject) && state.update(false, nowMillis)) {
                lines.write(
                        Level.INFO,
                        "A problem is over: %s.%s",
                        inThePast(subject),
                        state.delay(nowMillis));
            }
        });
        states.values().removeIf(state -> state.isOver(nowMillis));
        for (NodeProblem problem : problems) {
            LoggedState state = states.computeIfAbsent(problem.subject(), _ -> new LoggedState());
            // This text says what the operator has to do next, which changes as members start. In
            // the other texts, mostly figures change.
            if (problem.subject().equals(NodeProblem.CATCHING_UP)
                    && !problem.text().equals(obstacleToCatchingUp)) {
                obstacleToCatchingUp = problem.text();
                state.outdateLine(nowMillis);
            }
            if (state.update(true, nowMillis)) {
                lines.write(Level.WARN, "%s%s", problem.text(), state.delay(nowMillis));
            }
        }
    }

    /**
     * Describes a problem that is over. The words differ from the problem's own text, so that a
     * search of the log for that text finds only the line at which the problem began.
     */
    static String inThePast(String subject) {
        return switch (subject) {
            case NodeProblem.QUORUM -> "this node could not reach enough nodes for a quorum";
            case NodeProblem.MEMBERSHIP -> "this node was not a member of the ring";
            case NodeProblem.CATCHING_UP -> "this node made no progress in catching up";
            case NodeProblem.HANDOVER -> "copies could not be handed over to their owners";
            case NodeProblem.HINT_LIMIT -> "writes could fail because no hints could be stored";
            case NodeProblem.SNAPSHOT -> "the snapshot could not be written";
            case NodeProblem.SETTING_ASIDE -> "old values could not be set aside";
            case NodeProblem.FOLDER -> "the data folders had different histories";
            case NodeProblem.CLUSTER -> "the data folders belonged to different clusters";
            case NodeProblem.SECRET -> "other nodes had another secret";
            case NodeProblem.NODES_FILE -> "nodes.json was refused";
            case NodeProblem.RING_CHANGE -> "the ring could not change";
            case NodeProblem.ADDRESS -> "the members used another address for this node";
            case NodeProblem.LISTED_ADDRESS -> "a member was refused because of its address";
            case NodeProblem.UNREACHED -> "no member could reach this node";
            case NodeProblem.REPLACEMENT -> "some members still used the old address of this node";
            case NodeProblem.MEMORY -> "the memory for keys was full or nearly full";
            case NodeProblem.CLOCK -> "writes were refused because of this node's clock";
            case NodeProblem.DISK_SPACE -> "the disk was full";
            case NodeProblem.DISK_HANGS -> "the disk did not finish a write";
            case String s when s.startsWith(NodeProblem.RING_OF) -> "the " + s + " was different";
            case String s when s.startsWith(NodeProblem.ANTI_ENTROPY_WITH) -> s + " kept failing";
            case String s when s.startsWith(NodeProblem.HINTS_FOR) -> s + " could not be delivered";
            default -> subject;
        };
    }
}
