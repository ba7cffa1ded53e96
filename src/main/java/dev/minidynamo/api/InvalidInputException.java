package dev.minidynamo.api;

/**
 * Thrown if a file or a batch cannot be read. The message says what is wrong, and what is valid.
 */
public class InvalidInputException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvalidInputException(String sentence) {
        super(sentence);
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
