package dev.minidynamo.system.deployment;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What {@code kubectl apply -k deploy/kubernetes} gives to Kubernetes. */
final class KubernetesFiles {

    private KubernetesFiles() {}

    static String read(String file) {
        try {
            return Files.readString(Path.of("deploy/kubernetes", file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<JsonNode> objects() {
        return Stream.of("nodes.yaml", "dashboard.yaml").flatMap(KubernetesFiles::objects).toList();
    }

    private static Stream<JsonNode> objects(String file) {
        Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        return StreamSupport.stream(yaml.loadAll(read(file)).spliterator(), false)
                .map(object -> JsonMapper.shared().valueToTree(object));
    }

    /**
     * Returns the specification of the pods that the object of this kind, such as "StatefulSet",
     * creates.
     */
    static JsonNode pod(String kind) {
        return objects().stream()
                .filter(object -> object.path("kind").asString().equals(kind))
                .findFirst()
                .orElseThrow()
                .at("/spec/template/spec");
    }
}
