package dev.minidynamo.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

import java.util.stream.Stream;

/** How a read or write ended: the field {@code outcome} of an explanation or of an error. */
public enum RequestOutcome {
    /** Enough replicas have stored the write. */
    WRITTEN("written"),
    /** The write was not stored, because the client must do something else first. */
    CONFLICT("conflict"),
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
    /** An outcome that only a newer node knows. No node sends this one. */
    UNKNOWN("unknown");

    private final String word;

    RequestOutcome(String word) {
        this.word = word;
    }

    @JsonCreator
    static RequestOutcome ofWord(String word) {
        return Stream.of(values())
                .filter(outcome -> outcome.word.equals(word))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** Returns the released text of this outcome in JSON. */
    @JsonValue
    public String word() {
        return word;
    }
}
