package dev.minidynamo.dashboard.control.web;

import dev.minidynamo.api.JsonLineReader;
import dev.minidynamo.process.ControlException;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.server.ResponseStatusException;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Creates the record parameters of controller methods. Each component of a record gets the query or
 * form field of the same name. With {@link FormOrJson}, the fields of a JSON body count too.
 *
 * <p>Spring's own binding would also bind request headers to the components, and fails on names
 * such as {@code key.x}.
 */
public final class FormOrJsonResolver implements HandlerMethodArgumentResolver {

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType().isRecord();
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders)
            throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        request.getParameterMap().forEach((name, values) -> fields.put(name, values[0]));
        if (parameter.hasParameterAnnotation(FormOrJson.class)) {
            addJsonFields((HttpServletRequest) request.getNativeRequest(), fields);
        }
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

    private static void addJsonFields(HttpServletRequest request, Map<String, String> fields)
            throws IOException {
        String type = request.getContentType();
        if (type != null && type.startsWith(MediaType.APPLICATION_JSON_VALUE)) {
            try {
                JsonMapper.shared()
                        .readTree(request.getInputStream())
                        .properties()
                        .forEach(field -> fields.put(field.getKey(), field.getValue().asString()));
            } catch (JacksonException e) {
                throw ControlException.badRequest(
                        "The body is not a JSON object: " + JsonLineReader.reasonOf(e) + ".");
            }
        }
    }
}
