package dev.minidynamo.dashboard.keys;

/** Thrown if the page Keys cannot do what it was asked. The message is a sentence for the user. */
public final class KeysException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public KeysException(String sentence) {
        super(sentence);
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
