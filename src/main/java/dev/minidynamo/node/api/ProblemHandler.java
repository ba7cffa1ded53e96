package dev.minidynamo.node.api;

import dev.minidynamo.node.gate.BadFormFilter;
import dev.minidynamo.node.keys.Problem;

import jakarta.servlet.http.HttpServletResponse;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

import java.io.IOException;

/** Converts the exceptions of controllers to problem details. */
@RestControllerAdvice
class ProblemHandler {

    private static final Logger LOG = LoggerFactory.getLogger(ProblemHandler.class);

    @ExceptionHandler
    void handle(RuntimeException exception, HttpServletResponse response) throws IOException {
        problemOf(exception).send(response);
    }

    private static Problem problemOf(RuntimeException exception) {
        return switch (exception) {
            case Problem problem -> problem;
            case HttpMessageNotReadableException _ ->
                    Problem.badRequest("the body is not a JSON object with the expected fields");
            case MethodArgumentTypeMismatchException wrong ->
                    Problem.badRequest(
                            "%s is \"%s\", which is not valid"
                                    .formatted(
                                            wrong.getName(),
                                            Problem.excerpt(String.valueOf(wrong.getValue()))));
            case ErrorResponse spring -> problemOf(spring);
            default ->
                    BadFormFilter.isBadForm(exception) ? Problem.badForm() : unexpected(exception);
        };
    }

    private static Problem problemOf(ErrorResponse error) {
        String detail = error.getBody().getDetail();
        Problem problem =
                new Problem(
                        error.getStatusCode().value(),
                        Problem.excerpt(detail == null ? error.getBody().getTitle() : detail));
        error.getHeaders().forEach((name, all) -> problem.header(name, String.join(", ", all)));
        return problem;
    }

    private static Problem unexpected(RuntimeException exception) {
        ResponseStatus status =
                AnnotatedElementUtils.findMergedAnnotation(
                        exception.getClass(), ResponseStatus.class);
        if (status != null) {
            return new Problem(status.code().value(), status.reason());
        }
        LOG.error("A request failed because of a bug.", exception);
        return Problem.bug();
    }
}
