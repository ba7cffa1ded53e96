package dev.minidynamo.store.protocol;

/**
 * Thrown if a message does not have the format in {@code docs/formats.md}. No part of such a
 * message is used.
 */
public final class MalformedMessageException extends Exception {

    private static final long serialVersionUID = 1L;

    public MalformedMessageException(String message) {
        super(message);
    }
}
