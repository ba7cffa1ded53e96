import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Adds the libraries below {@code static/vendor}, which Maven does not know, to the bill of
 * materials. Its argument is the bill that the CycloneDX plugin has written.
 */
class BillOfMaterials {

    static void main(String... arguments) {
        Path file = Path.of(arguments[0]);
        if (!Files.exists(file)) {
            // The plugin writes no bill if Maven is offline.
            return;
        }
        JsonMapper json = JsonMapper.shared();
        JsonNode bill = json.readTree(file);
        JsonNode program = bill.at("/metadata/component/bom-ref");
        ArrayNode dependencies = bill.withArrayProperty("dependencies");
        ArrayNode ofProgram =
                dependencies
                        .valueStream()
                        .filter(entry -> entry.path("ref").equals(program))
                        .findFirst()
                        .orElseThrow()
                        .withArrayProperty("dependsOn");
        for (JsonNode library : json.readTree(Path.of("src/build/vendored-libraries.json"))) {
            JsonNode reference = library.required("purl");
            // An offline build finds the bill of the previous build, which already has the library.
            if (ofProgram.valueStream().noneMatch(reference::equals)) {
                bill.withArrayProperty("components")
                        .add(((ObjectNode) library).set("bom-ref", reference));
                dependencies.addObject().set("ref", reference);
                ofProgram.add(reference);
            }
        }
        json.writerWithDefaultPrettyPrinter().writeValue(file, bill);
    }
}
