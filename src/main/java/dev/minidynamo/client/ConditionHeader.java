package dev.minidynamo.client;

/** The header that makes a write conditional (P18). */
public record ConditionHeader(String name, String value) {

    /** Expects that the key has no value. */
    public static final ConditionHeader IF_ABSENT = new ConditionHeader("If-None-Match", "*");

    /** Refuses a blank value. A blank header is not sent, so the write would lose its condition. */
    public ConditionHeader {
        if (value.isBlank()) {
            throw new ClientException(
                    ClientException.Kind.INVALID,
                    "the tag of the condition is empty; give the version that \"get --json\""
                            + " prints, or * for any value");
        }
    }

    /** Expects the value with this {@code ETag}, or any value if the tag is {@code *}. */
    public static ConditionHeader ifMatch(String tag) {
        return new ConditionHeader("If-Match", tag);
    }
}
