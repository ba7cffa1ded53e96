package dev.minidynamo.config;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Thrown if a command cannot run for an expected reason, such as a wrong setting or a port in use.
 * Users see only the message, which is one sentence.
 */
public final class CommandException extends RuntimeException {

    /** The exit status for errors that the user can correct on the command line or in a file. */
    public static final int USAGE = 2;

    /** The exit status for a resource that is not available, such as a port. */
    public static final int UNAVAILABLE = 1;

    private static final long serialVersionUID = 1L;

    private final int exitStatus;

    /** Creates an exception with the exit status {@link #USAGE}. */
    public CommandException(String sentence) {
        this(USAGE, sentence);
    }

    public CommandException(int exitStatus, String sentence) {
        super(sentence);
        this.exitStatus = exitStatus;
    }

    /**
     * Returns the exception for an invalid value. Its message is {@code field is "value"; it must
     * be …}. The message omits what precedes an {@code @}, which in an address is a credential.
     */
    public static CommandException invalidValue(String field, String value, String accepted) {
        String shown = value.replaceFirst("(?s)^(\\w+://)?.*@", "$1***@");
        return new CommandException(field + " is \"" + shown + "\"; it must be " + accepted + ".");
    }

    public int exitStatus() {
        return exitStatus;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }

    /** Describes why a file or folder cannot be used. */
    public static String cause(IOException failure) {
        return switch (failure) {
            case FileAlreadyExistsException e -> describeExisting(Path.of(e.getFile()));
            case NoSuchFileException _ -> "it does not exist";
            case EOFException _ -> "it is truncated";
            case AccessDeniedException e -> "access to " + e.getFile() + " is denied";
            default -> String.valueOf(failure.getMessage());
        };
    }

    /**
     * Describes what exists at a path instead of the expected folder, for example a link to an
     * unmounted disk.
     */
    private static String describeExisting(Path path) {
        try {
            if (Files.isSymbolicLink(path) && !Files.exists(path)) {
                Path target = Files.readSymbolicLink(path);
                return path + " is a link to " + target + ", which does not exist";
            }
        } catch (IOException changed) {
            return path + " is a link that cannot be read";
        }
        return "it is a file, not a folder";
    }
}
