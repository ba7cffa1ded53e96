package dev.minidynamo.app.inuse;

import dev.minidynamo.app.inuse.FolderUser.State;
import dev.minidynamo.config.OperatingSystem;
import dev.minidynamo.dashboard.cluster.DisplayFormat;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Creates messages that say which program uses a port or a folder, and how to free it. If a message
 * contains a command, the command comes last and has no full stop after it, so that the user can
 * paste it.
 */
record InUseAdvice(OperatingSystem system) {

    private static final String RESERVED_BY_WINDOWS =
            ", or Windows has reserved it for Hyper-V or WSL (\"netsh interface ipv4 show"
                + " excludedportrange protocol=tcp\" lists such ports, which no program can use)";

    /** Returns the message for a node that is started while it is already running. */
    String nodeRuns(String node, FolderUser user) {
        return "%s is already running (%s). %s"
                .formatted(node, processesOf(user), howToStop(List.of(user)));
    }

    /**
     * Returns the message for a whole cluster that is started while the nodes {@code users} are
     * running with its folders.
     */
    String clusterRuns(Path root, List<FolderUser> users) {
        List<String> programs = users.stream().map(InUseAdvice::programOf).distinct().toList();
        return "Mini Dynamo is already running with the data in %s: %s. %s"
                .formatted(root, DisplayFormat.list(programs), howToStop(users));
    }

    /** Returns the message for an export that wants to read the folder of a running node. */
    String folderIsRead(Path folder, FolderUser user) {
        return "%s is in use by a node (%s). Export without --data-dir, or stop the node first. %s"
                .formatted(folder, processesOf(user), howToStop(List.of(user)));
    }

    /** Returns the message for a node that was given the folder of another running node. */
    static String folderOfAnother(Path folder, FolderUser user) {
        return "the data directory %s is in use by %s (process %d); give this node its own --data-dir."
                .formatted(
                        folder,
                        Objects.requireNonNullElse(user.name(), "another node"),
                        user.pid());
    }

    /**
     * Returns the end of a sentence about a port, and the advice. Killing the process that has the
     * port is not advised for Mini Dynamo: a cluster or an agent would start its node again, and a
     * suspended process would not end.
     *
     * @param otherWay what the user can do instead of ending the program; may be empty
     */
    String portIsTaken(int port, PortUser user, String otherWay) {
        String stop =
                "stop it where you started it, for example with Ctrl+C in its terminal"
                        + (system == OperatingSystem.WINDOWS
                                ? ""
                                : " (after Ctrl+Z, type fg first)");
        if (user != PortUser.UNKNOWN) {
            return "in use by %s. To free the port, %s.%s"
                    .formatted(
                            user.words(), stop, otherWay.isEmpty() ? "" : " Or " + otherWay + ".");
        }
        String findProcess =
                switch (system) {
                    case LINUX -> "ss -ltnp 'sport = :" + port + "'";
                    case MACOS -> "lsof -nP -iTCP:" + port + " -sTCP:LISTEN";
                    case WINDOWS -> "netstat -ano | findstr :" + port;
                };
        // On Windows, Java reports a reserved port in the same way as a port that is in use.
        boolean mayBeReserved = system == OperatingSystem.WINDOWS;
        return "in use by %s%s. If %s is Mini Dynamo, %s. Otherwise end that program%s. To see its process id, run: %s"
                .formatted(
                        user.words(),
                        mayBeReserved ? RESERVED_BY_WINDOWS : "",
                        mayBeReserved ? "the program" : "that",
                        stop,
                        otherWay.isEmpty() ? "" : ", or " + otherWay,
                        findProcess);
    }

    private static String processesOf(FolderUser user) {
        return "process "
                + user.pid()
                + (user.supervised() ? ", a part of the program in process " + user.program() : "");
    }

    private static String programOf(FolderUser user) {
        String name = Objects.requireNonNullElse(user.name(), "a node");
        return (user.supervised() ? "a cluster or agent" : name)
                + " (process "
                + user.program()
                + ")";
    }

    private String howToStop(List<FolderUser> users) {
        boolean several = users.stream().map(FolderUser::program).distinct().count() > 1;
        String byKeys =
                several
                        ? "To stop them, press Ctrl+C in their terminals"
                        : "To stop it, press Ctrl+C in its terminal";
        if (system == OperatingSystem.WINDOWS) {
            return byKeys + ", or run: taskkill /F /PID " + pids(users, " /PID ");
        }
        // A suspended process acts on no signal to end until it continues.
        String kill = "kill " + pids(users, " ");
        String resumeAndKill = "kill -CONT " + pids(users, " ") + "; " + kill;
        List<State> states = users.stream().map(FolderUser::state).toList();
        if (states.contains(State.SUSPENDED)) {
            return (several
                            ? "At least one is suspended, as after Ctrl+Z. To stop them all, run: "
                            : "It is suspended, as after Ctrl+Z. To resume it, type fg in its"
                                    + " terminal. To stop it, run: ")
                    + resumeAndKill;
        }
        return states.contains(State.UNKNOWN)
                ? byKeys + " (after Ctrl+Z, type fg first), or run: " + resumeAndKill
                : byKeys + ", or run: " + kill;
    }

    private static String pids(List<FolderUser> users, String separator) {
        return users.stream()
                .map(FolderUser::program)
                .distinct()
                .map(String::valueOf)
                .collect(Collectors.joining(separator));
    }
}
