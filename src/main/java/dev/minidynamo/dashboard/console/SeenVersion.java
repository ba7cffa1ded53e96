package dev.minidynamo.dashboard.console;

import dev.minidynamo.client.ConditionHeader;

import java.util.regex.Pattern;

/**
 * What a user has read of a key, and what a conditional write therefore expects.
 *
 * @param version the version of the value; empty if the key had no value
 */
public record SeenVersion(String version) {

    /**
     * Allows the characters of an entity tag (RFC 9110, §8.8.3), up to a length that no version
     * reaches.
     */
    private static final Pattern TAG = Pattern.compile("[!#-~]{0,200}");

    public SeenVersion {
        if (!TAG.matcher(version).matches()) {
            throw new IllegalArgumentException(
                    "The version in this form is not valid. Read the key again.");
        }
    }

    boolean hadValue() {
        return !version.isEmpty();
    }

    public ConditionHeader header() {
        return hadValue()
                ? ConditionHeader.ifMatch('"' + version + '"')
                : ConditionHeader.IF_ABSENT;
    }
}
