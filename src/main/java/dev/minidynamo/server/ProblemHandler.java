package dev.minidynamo.server;

import dev.minidynamo.web.ProblemException;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.multipart.MultipartException;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

import java.io.IOException;
import java.util.List;

/**
 * Converts the exceptions of controllers to problem details. It is not a {@code @ControllerAdvice},
 * because it would then hide any such advice that a developer adds.
 */
final class ProblemHandler implements HandlerExceptionResolver {

    private static final Logger LOG = LoggerFactory.getLogger(ProblemHandler.class);

    private final Class<? extends Exception> handledType;

    /**
     * @param handledType the exceptions that this instance handles
     */
    private ProblemHandler(Class<? extends Exception> handledType) {
        this.handledType = handledType;
    }

    /**
     * Adds two instances to Spring's resolvers. The instance for runtime exceptions comes directly
     * after Spring's first resolver, which calls the methods with {@code @ExceptionHandler}. The
     * other instance comes last, and takes the checked exceptions that Spring has not handled.
     */
    static void addTo(List<HandlerExceptionResolver> resolvers) {
        resolvers.add(1, new ProblemHandler(RuntimeException.class));
        resolvers.add(new ProblemHandler(Exception.class));
    }

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request,
            HttpServletResponse response,
            @Nullable Object handler,
            Exception exception) {
        if (!handledType.isInstance(exception) || response.isCommitted()) {
            return null;
        }
        try {
            problemOf(exception).send(response);
            return new ModelAndView();
        } catch (IOException clientHasGone) {
            return null;
        }
    }

    private static ProblemException problemOf(Exception exception) {
        return switch (exception) {
            case ProblemException problem -> problem;
            case HttpMessageNotReadableException _ ->
                    ProblemException.badRequest(
                            "the body is not a JSON object with the expected fields");
            case MethodArgumentTypeMismatchException mismatch ->
                    ProblemException.badRequest(
                            "%s is \"%s\", which is not valid"
                                    .formatted(
                                            mismatch.getName(),
                                            ProblemException.excerpt(
                                                    String.valueOf(mismatch.getValue()))));
            case ErrorResponse error -> ofSpring(error);
            case MultipartException _ -> ProblemException.badForm();
            default ->
                    ProblemException.isBadForm(exception)
                            ? ProblemException.badForm()
                            : unexpected(exception);
        };
    }

    private static ProblemException ofSpring(ErrorResponse error) {
        String detail = error.getBody().getDetail();
        ProblemException problem =
                new ProblemException(
                        error.getStatusCode().value(),
                        ProblemException.excerpt(
                                detail == null ? error.getBody().getTitle() : detail));
        error.getHeaders()
                .forEach((name, values) -> problem.header(name, String.join(", ", values)));
        return problem;
    }

    private static ProblemException unexpected(Exception exception) {
        ResponseStatus status =
                AnnotatedElementUtils.findMergedAnnotation(
                        exception.getClass(), ResponseStatus.class);
        if (status != null) {
            return new ProblemException(status.code().value(), status.reason());
        }
        LOG.error("A request failed because of a bug.", exception);
        return ProblemException.bug();
    }
}
