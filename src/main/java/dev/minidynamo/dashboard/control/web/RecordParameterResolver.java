package dev.minidynamo.dashboard.control.web;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.server.ResponseStatusException;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates the record parameters of controller methods. Each component of a record gets the query or
 * form field of the same name. Below {@code /control}, it gets the {@link ControlFields}, which
 * include those of a JSON body.
 *
 * <p>Spring's own binding would also bind request headers to the components, and fails on names
 * such as {@code key.x}.
 */
public final class RecordParameterResolver implements HandlerMethodArgumentResolver {

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType().isRecord();
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders) {
        HttpServletRequest servlet = (HttpServletRequest) request.getNativeRequest();
        Object ofControl = servlet.getAttribute(ControlFields.ATTRIBUTE);
        Object fields = ofControl == null ? ControlFields.ofQueryAndForm(servlet) : ofControl;
        try {
            return JsonMapper.shared().convertValue(fields, parameter.getParameterType());
        } catch (JacksonException e) {
            String field =
                    e.getPath().isEmpty()
                            ? "A field"
                            : "The field " + e.getPath().getFirst().getPropertyName();
            throw new ResponseStatusException(
                    HttpStatus.BAD_REQUEST, field + " has an invalid value.");
        }
    }
}
