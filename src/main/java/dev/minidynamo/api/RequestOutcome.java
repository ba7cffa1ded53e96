package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;

/** How a read or write ended: the field {@code outcome} of an explanation or of an error. */
public enum RequestOutcome {
    /** Enough replicas have stored the write. */
    WRITTEN("written"),
    /** The write was not stored, because the client must do something else first. */
    CONFLICT("conflict"),
    /** The write was not stored, because its condition is false. */
    CONDITION_FAILED("condition failed"),
    /** The request was refused and has changed nothing. */
    REJECTED("rejected"),
    /** Too few replicas have acknowledged the write; it may still take effect. */
    INDETERMINATE("indeterminate"),
    /** Like {@link #INDETERMINATE}, because replicas have no space left. */
    DISK_FULL("disk full"),
    /** The read has found one or more values. */
    FOUND("found"),
    /** Enough replicas have answered the read, and the key has no value. */
    NOT_FOUND("not found"),
    /** Too few replicas have answered the read. */
    UNAVAILABLE("unavailable"),
    /** A line of a batch was not carried out, and can be repeated. */
    NOT_ATTEMPTED("not attempted"),
    /** A line of a batch was not stored, because its value has already expired. */
    EXPIRED("expired"),
    /** An outcome that only a newer node knows. No node sends this one. */
    UNKNOWN("unknown");

    private final String word;

    RequestOutcome(String word) {
        this.word = word;
    }

    @JsonCreator
    public static RequestOutcome ofWord(String word) {
        for (RequestOutcome outcome : values()) {
            if (outcome.word.equals(word)) {
                return outcome;
            }
        }
        return UNKNOWN;
    }

    /** Returns the released text of this outcome in JSON. */
    @JsonValue
    public String word() {
        return word;
    }

    public static RequestOutcome of(WriteOutcome write) {
        return switch (write) {
            case WriteOutcome.Written _ -> WRITTEN;
            case WriteOutcome.Conflict _ -> CONFLICT;
            case WriteOutcome.Rejected _ -> REJECTED;
            case WriteOutcome.ConditionFailed _ -> CONDITION_FAILED;
            case WriteOutcome.Indeterminate _, WriteOutcome.Unsettled _ -> INDETERMINATE;
            case WriteOutcome.DiskFull _ -> DISK_FULL;
        };
    }

    public static RequestOutcome of(ReadOutcome read) {
        return switch (read) {
            case ReadOutcome.Value _, ReadOutcome.Several _ -> FOUND;
            case ReadOutcome.NotFound _ -> NOT_FOUND;
            case ReadOutcome.Unavailable _ -> UNAVAILABLE;
        };
    }
}
