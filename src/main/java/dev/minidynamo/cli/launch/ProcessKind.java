package dev.minidynamo.cli.launch;

import java.util.List;

/**
 * The kind of this process, according to its arguments. It has to be known before Picocli reads the
 * arguments, because it determines from where the classes are loaded and how they are compiled.
 */
public enum ProcessKind {
    /** One node of a cluster. */
    NODE,
    /** A dashboard or an agent, which controls nodes. */
    SUPERVISOR,
    /** The server of the lessons. */
    LESSONS,
    /** Any other command, or a request for the help or the version. */
    COMMAND;

    public static ProcessKind of(String... args) {
        List<String> words = List.of(args);
        if (has(words, "-h|--help|-V|--version")) {
            return COMMAND;
        }
        if (words.isEmpty() || words.getFirst().startsWith("-")) {
            return has(words, "--?(dynamo\\.)?id(=.*)?") ? NODE : SUPERVISOR;
        }
        return switch (words.getFirst()) {
            case "agent", "console" -> SUPERVISOR;
            case "simulate" -> LESSONS;
            default -> COMMAND;
        };
    }

    private static boolean has(List<String> words, String pattern) {
        return words.stream().anyMatch(word -> word.matches(pattern));
    }

    /** Whether the process keeps running until it is stopped. */
    public boolean isServer() {
        return this == NODE || this == SUPERVISOR || this == LESSONS;
    }
}
