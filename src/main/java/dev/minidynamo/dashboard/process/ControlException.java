package dev.minidynamo.dashboard.process;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

import java.util.NoSuchElementException;

/** Thrown if an action on a node could not be carried out. The message is a sentence for users. */
public final class ControlException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ControlException(String sentence) {
        super(sentence);
    }

    public ControlException(String sentence, Throwable cause) {
        super(sentence, cause);
    }

    /** Returns the problem details for a refused action. */
    public static ProblemDetail problem(RuntimeException refusal) {
        HttpStatus status =
                switch (refusal) {
                    case NoSuchElementException _ -> HttpStatus.NOT_FOUND;
                    case IllegalArgumentException _ -> HttpStatus.BAD_REQUEST;
                    default -> HttpStatus.CONFLICT;
                };
        return ProblemDetail.forStatusAndDetail(status, String.valueOf(refusal.getMessage()));
    }
}
