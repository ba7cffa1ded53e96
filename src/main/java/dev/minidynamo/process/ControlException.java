package dev.minidynamo.process;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/**
 * Thrown if a request to control the cluster is refused or could not be carried out. The message is
 * a sentence for users. The constructors give the status 409: the request is valid, but the cluster
 * does not allow it now.
 */
public final class ControlException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final HttpStatus status;

    public ControlException(String sentence) {
        this(HttpStatus.CONFLICT, sentence, null);
    }

    public ControlException(String sentence, Throwable cause) {
        this(HttpStatus.CONFLICT, sentence, cause);
    }

    private ControlException(HttpStatus status, String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
        this.status = status;
    }

    /** Returns the refusal of a request with a missing or invalid field. */
    public static ControlException badRequest(String sentence) {
        return new ControlException(HttpStatus.BAD_REQUEST, sentence, null);
    }

    /** Returns the refusal of a request for a node or scenario that does not exist. */
    public static ControlException notFound(String sentence) {
        return new ControlException(HttpStatus.NOT_FOUND, sentence, null);
    }

    public HttpStatus status() {
        return status;
    }

    public ProblemDetail toProblem() {
        return ProblemDetail.forStatusAndDetail(status, getMessage());
    }
}
