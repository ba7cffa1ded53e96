package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;

/** Thrown if requests to a cluster fail. The message is for the user, and ends with a full stop. */
public final class ClientException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public enum Kind {
        /** The request is wrong, and would fail again. */
        INVALID,
        /** A server has refused the request, or could not carry it out. */
        FAILED,
        /** No server has answered. */
        UNREACHABLE,
        /** No server has answered, and a write may have been stored. */
        INDETERMINATE
    }

    private final Kind kind;

    /** The status of the server's refusal, or 0 if the failure is of another kind. */
    private final int status;

    public ClientException(Kind kind, String sentence) {
        this(kind, sentence, null);
    }

    public ClientException(Kind kind, String sentence, @Nullable Throwable cause) {
        this(kind, sentence, cause, 0);
    }

    private ClientException(Kind kind, String sentence, @Nullable Throwable cause, int status) {
        super(sentence.endsWith(".") ? sentence : sentence + ".", cause);
        this.kind = kind;
        this.status = status;
    }

    /**
     * Returns the exception for an error that a server has answered with this status and reason.
     */
    public static ClientException ofRefusal(String server, int status, String reason) {
        return new ClientException(
                status == 400 || status == 413 || status == 414 ? Kind.INVALID : Kind.FAILED,
                status == 409 ? reason : server + " answered " + status + ": " + reason,
                null,
                status);
    }

    /** Returns the exception for an interrupted wait, and keeps the thread's flag set. */
    public static ClientException interrupted() {
        Thread.currentThread().interrupt();
        return new ClientException(Kind.FAILED, "the work was interrupted");
    }

    /** Says why a server has not answered. */
    public static String reasonOf(IOException noAnswer) {
        if (noAnswer.getMessage() != null) {
            return noAnswer.getMessage();
        }
        // Java's client reports both failures as a ConnectException without a message.
        for (Throwable cause = noAnswer; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnresolvedAddressException) {
                return "unknown host";
            }
        }
        return noAnswer.getCause() instanceof ConnectException
                ? "connection refused"
                : "no connection";
    }

    public Kind kind() {
        return kind;
    }

    /** Whether a server has refused the request because its token is missing or wrong. */
    public boolean isUnauthorized() {
        return status == 401;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
