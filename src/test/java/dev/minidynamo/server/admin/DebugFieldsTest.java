package dev.minidynamo.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.api.VerifyReport;
import dev.minidynamo.server.http.ResponseJson;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.tombstones.TombstoneStatus;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.NumberUtils;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names of the fields of {@code /debug}. Many are the names of record components, so this test
 * fills every component, even those that a healthy node leaves empty.
 */
class DebugFieldsTest {

    private static final Path RELEASED = Path.of("src/test/resources/golden/debug-fields.txt");
    private static final NodeId NODE = new NodeId("n1");

    private static final Map<String, Object> ANSWERS =
            Map.of(
                    "hints",
                    DebugResponseBuilder.hints(filled(HintStatus.class)),
                    "ae",
                    DebugResponseBuilder.antiEntropy(filled(AntiEntropyStatus.class)),
                    "persist",
                    DebugResponseBuilder.persistence(
                            filled(StoreStatus.class), StoreOptions.defaults("test", NODE)),
                    "explain",
                    filled(KeyReplicasReport.class),
                    "verify",
                    filled(VerifyReport.class),
                    "ring",
                    filled(RingReport.class),
                    "tombstones",
                    filled(TombstoneStatus.class),
                    "status",
                    filled(NodeReport.class));

    @Test
    void eachFieldKeepsItsName() throws IOException {
        List<String> served =
                ANSWERS.keySet().stream()
                        .flatMap(route -> fieldsOf(route).stream().map(name -> route + " " + name))
                        .toList();

        assertThat(served)
                .as("Add a new field to %s. Never rename or remove one.", RELEASED)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(RELEASED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hints", "ae", "persist"})
    void theManualExplainsEachFieldAndNoOther(String route) throws IOException {
        String section =
                Files.readString(Path.of("docs/debug.md"))
                        .split("(?m)^## /debug/" + route + "$")[1]
                        .split("(?m)^## ")[0];
        List<String> explained =
                section.lines()
                        .filter(line -> line.startsWith("| `"))
                        .flatMap(row ->
                                Pattern.compile("`([^`]+)`").matcher(row.split("\\|")[1]).results())
                        .map(name -> name.group(1))
                        .toList();
        List<String> fields = fieldsOf(route);

        assertThat(fields).allMatch(field -> explained.stream().anyMatch(n -> covers(n, field)));
        assertThat(explained)
                .doesNotHaveDuplicates()
                .allMatch(name -> fields.stream().anyMatch(field -> covers(name, field)));
    }

    /**
     * Whether a documented name covers a field. The name of a list or an object covers all fields
     * inside it.
     */
    private static boolean covers(String name, String field) {
        return field.equals(name) || field.startsWith(name + ".") || field.startsWith(name + "[]");
    }

    private static List<String> fieldsOf(String route) {
        String json = ResponseJson.MAPPER.writeValueAsString(ANSWERS.get(route));
        return leaves("", ResponseJson.MAPPER.readTree(json)).toList();
    }

    private static Stream<String> leaves(String path, JsonNode json) {
        if (json.isArray()) {
            return leaves(path + "[]", json.get(0));
        }
        String prefix = path.isEmpty() ? "" : path + ".";
        return json.isObject()
                ? json.propertyStream().flatMap(f -> leaves(prefix + f.getKey(), f.getValue()))
                : Stream.of(path);
    }

    private static <T> T filled(Class<T> type) {
        return type.cast(filled(ResolvableType.forClass(type)));
    }

    /** Returns a value without null, in which each list and each map has one element. */
    private static Object filled(ResolvableType generic) {
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(generic.toClass());
        if (type == List.class) {
            return List.of(filled(generic.getGeneric(0)));
        } else if (type == Map.class) {
            return Map.of(NODE.value(), filled(generic.getGeneric(1)));
        } else if (type == String.class) {
            return NODE.value();
        } else if (type == Boolean.class) {
            return true;
        } else if (type == byte[].class) {
            return new byte[1];
        } else if (type == ClusterConfig.Member.class) {
            return new ClusterConfig.Member(NODE, "localhost:1", "zone", "localhost:2");
        } else if (type.isEnum()) {
            return type.getEnumConstants()[0];
        } else if (!type.isRecord()) {
            return NumberUtils.convertNumberToTargetClass(1, type.asSubclass(Number.class));
        }
        Constructor<?> constructor = BeanUtils.getResolvableConstructor(type);
        return BeanUtils.instantiateClass(
                constructor,
                IntStream.range(0, constructor.getParameterCount())
                        .mapToObj(i -> ResolvableType.forConstructorParameter(constructor, i))
                        .map(DebugFieldsTest::filled)
                        .toArray());
    }
}
