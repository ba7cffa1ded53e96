package dev.minidynamo.dashboard.control.web;

import com.fasterxml.jackson.annotation.JsonProperty;

import dev.minidynamo.api.JsonLineReader;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.process.ControlException;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the fields of a request for {@link ControlController} from its query, its form and its JSON
 * body. Refuses a field that the record parameter of the controller's method lacks.
 */
@Component
class ControlFields implements HandlerInterceptor, WebMvcConfigurer {

    /** The attribute of the request in which {@link RecordParameterResolver} finds the fields. */
    static final String ATTRIBUTE = ControlFields.class.getName();

    /** The fields that any form of a page may have, and that {@link FormResponses} reads. */
    private static final Set<String> OF_PAGES = Set.of("from", "confirm");

    private static final int MAX_SHOWN_NAME_CHARS = 50;

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/control/**");
    }

    @Override
    public boolean preHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler)
            throws IOException {
        if (handler instanceof HandlerMethod method
                && method.getBeanType() == ControlController.class) {
            Map<String, String> fields = ofQueryAndForm(request);
            fields.putAll(ofJson(request));
            List<String> known = knownTo(method);
            for (String name : fields.keySet()) {
                if (!known.contains(name) && !OF_PAGES.contains(name)) {
                    throw ControlException.badRequest(
                            "There is no field \"%s\"; this request takes %s."
                                    .formatted(
                                            ValueTextDecoder.truncate(name, MAX_SHOWN_NAME_CHARS),
                                            known.isEmpty()
                                                    ? "no fields"
                                                    : String.join(", ", known)));
                }
            }
            request.setAttribute(ATTRIBUTE, fields);
        }
        return true;
    }

    private static List<String> knownTo(HandlerMethod method) {
        return Stream.of(method.getMethod().getParameterTypes())
                .filter(Class::isRecord)
                .flatMap(form -> Stream.of(form.getRecordComponents()))
                .map(field -> {
                    JsonProperty renamed = field.getAccessor().getAnnotation(JsonProperty.class);
                    return renamed == null ? field.getName() : renamed.value();
                })
                .toList();
    }

    /** Returns the first value of each field. */
    static Map<String, String> ofQueryAndForm(HttpServletRequest request) {
        Map<String, String> fields = new LinkedHashMap<>();
        request.getParameterMap().forEach((name, values) -> fields.put(name, values[0]));
        return fields;
    }

    private static Map<String, String> ofJson(HttpServletRequest request) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        String type = request.getContentType();
        if (type != null && type.startsWith(MediaType.APPLICATION_JSON_VALUE)) {
            try {
                JsonNode body = JsonMapper.shared().readTree(request.getInputStream());
                if (!body.isObject() && !body.isMissingNode()) {
                    throw ControlException.badRequest("The body is not a JSON object.");
                }
                body.forEachEntry((name, value) -> fields.put(name, textOf(name, value)));
            } catch (JacksonException e) {
                throw ControlException.badRequest(
                        "The body is not a JSON object: " + JsonLineReader.reasonOf(e) + ".");
            }
        }
        return fields;
    }

    private static String textOf(String name, JsonNode value) {
        if (value.isContainer()) {
            throw ControlException.badRequest(
                    "The field \"%s\" must be a text, a number, true or false."
                            .formatted(ValueTextDecoder.truncate(name, MAX_SHOWN_NAME_CHARS)));
        }
        return value.asString();
    }
}
