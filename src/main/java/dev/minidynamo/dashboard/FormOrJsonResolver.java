package dev.minidynamo.dashboard;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.MediaType;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Creates the arguments that are marked with {@link FormOrJson}. */
final class FormOrJsonResolver implements HandlerMethodArgumentResolver {

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(FormOrJson.class);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders)
            throws IOException {
        Map<String, String> fields = fields((HttpServletRequest) request.getNativeRequest());
        return JsonMapper.shared().convertValue(fields, parameter.getParameterType());
    }

    private static Map<String, String> fields(HttpServletRequest request) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        request.getParameterMap().forEach((name, values) -> fields.put(name, values[0]));
        String type = request.getContentType();
        if (type != null && type.startsWith(MediaType.APPLICATION_JSON_VALUE)) {
            try {
                JsonMapper.shared()
                        .readTree(request.getInputStream())
                        .properties()
                        .forEach(field -> fields.put(field.getKey(), field.getValue().asString()));
            } catch (JacksonException e) {
                throw new IllegalArgumentException(
                        "The body is not a JSON object: " + e.getOriginalMessage() + ".", e);
            }
        }
        return fields;
    }
}
