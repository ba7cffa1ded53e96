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
 * body. Refuses a field that the record parameter of the controller's method lacks, and a value
 * that does not fit the type of its component. An empty number or switch counts as missing.
 */
@Component
class ControlFields implements HandlerInterceptor, WebMvcConfigurer {

    /** The attribute of the request in which {@link RecordParameterResolver} finds the fields. */
    static final String ATTRIBUTE = ControlFields.class.getName();

    /** The fields that any form of a page may have, and that {@link FormResponses} reads. */
    private static final Set<String> OF_PAGES = Set.of("from", "confirm");

    private static final int MAX_SHOWN_CHARS = 50;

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
            Map<String, Class<?>> known = knownTo(method);
            Map<String, List<String>> sent = new LinkedHashMap<>();
            request.getParameterMap().forEach((name, values) -> sent.put(name, List.of(values)));
            sent.putAll(ofJson(request, known));
            sent.keySet().removeAll(OF_PAGES);
            request.setAttribute(ATTRIBUTE, convert(sent, known));
        }
        return true;
    }

    /** Returns the type of each field that a method takes, by the name of the field. */
    private static Map<String, Class<?>> knownTo(HandlerMethod method) {
        Map<String, Class<?>> known = new LinkedHashMap<>();
        Stream.of(method.getMethod().getParameterTypes())
                .filter(Class::isRecord)
                .flatMap(form -> Stream.of(form.getRecordComponents()))
                .forEach(field -> {
                    JsonProperty renamed = field.getAccessor().getAnnotation(JsonProperty.class);
                    known.put(renamed == null ? field.getName() : renamed.value(), field.getType());
                });
        return known;
    }

    private static Map<String, Object> convert(
            Map<String, List<String>> sent, Map<String, Class<?>> known) {
        Map<String, Object> fields = new LinkedHashMap<>();
        known.forEach((name, type) -> {
            if (type == boolean.class) {
                fields.put(name, false);
            }
        });
        sent.forEach((name, values) -> {
            Class<?> type = known.get(name);
            if (type == null) {
                throw ControlException.badRequest(
                        "There is no field \"%s\"; this request takes %s."
                                .formatted(
                                        shorten(name),
                                        known.isEmpty()
                                                ? "no fields"
                                                : String.join(", ", known.keySet())));
            }
            if (type == List.class) {
                fields.put(name, itemsOf(values));
            } else if (type == String.class || !values.getFirst().isBlank()) {
                fields.put(name, valueOf(name, values.getFirst().strip(), type));
            }
        });
        return fields;
    }

    /** The items of a list may be separated by commas, or be sent as a repeated field. */
    private static List<String> itemsOf(List<String> values) {
        return values.stream()
                .flatMap(value -> Stream.of(value.split(",")))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static Object valueOf(String name, String text, Class<?> type) {
        if (type == String.class) {
            return text;
        }
        boolean number = type == Integer.class;
        if (!text.matches(number ? "[-+]?[0-9]{1,9}" : "true|false")) {
            throw ControlException.badRequest(
                    "%s is \"%s\"; it must be %s."
                            .formatted(
                                    name,
                                    shorten(text),
                                    number ? "a whole number" : "true or false"));
        }
        return number ? Integer.valueOf(text) : Boolean.valueOf(text);
    }

    private static String shorten(String text) {
        return ValueTextDecoder.truncate(text, MAX_SHOWN_CHARS);
    }

    /** Returns the first value of each field. */
    static Map<String, String> ofQueryAndForm(HttpServletRequest request) {
        Map<String, String> fields = new LinkedHashMap<>();
        request.getParameterMap().forEach((name, values) -> fields.put(name, values[0]));
        return fields;
    }

    private static Map<String, List<String>> ofJson(
            HttpServletRequest request, Map<String, Class<?>> known) throws IOException {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        String type = request.getContentType();
        if (type != null && type.startsWith(MediaType.APPLICATION_JSON_VALUE)) {
            try {
                JsonNode body = JsonMapper.shared().readTree(request.getInputStream());
                if (!body.isObject() && !body.isMissingNode()) {
                    throw ControlException.badRequest("The body is not a JSON object.");
                }
                body.forEachEntry((name, value) -> {
                    boolean list = value.isArray() && known.get(name) == List.class;
                    Stream<JsonNode> items = list ? value.valueStream() : Stream.of(value);
                    fields.put(name, items.map(item -> textOf(name, item)).toList());
                });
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
                            .formatted(shorten(name)));
        }
        return value.asString();
    }
}
