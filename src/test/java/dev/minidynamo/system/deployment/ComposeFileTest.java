package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What {@code docker compose up} needs of its file, without an engine. */
class ComposeFileTest {

    @Test
    void oneServiceBuildsTheImageThatAllOthersUse() throws IOException {
        Object file =
                new Yaml(new SafeConstructor(new LoaderOptions()))
                        .load(Files.readString(Path.of("docker-compose.yml")));
        JsonNode services = JsonMapper.shared().valueToTree(file).path("services");
        assertThat(services.findValuesAsString("image")).hasSize(5).containsOnly("mini-dynamo");
        assertThat(services.findParents("build")).containsExactly(services.get("n1"));
        services.properties()
                .forEach(service -> {
                    if (!service.getKey().equals("n1")) {
                        assertThat(service.getValue().path("pull_policy").asString())
                                .isEqualTo("never");
                        assertThat(service.getValue().path("depends_on").toString()).contains("n1");
                    }
                });
    }
}
