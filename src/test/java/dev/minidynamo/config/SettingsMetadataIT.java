package dev.minidynamo.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.InputStream;

/**
 * Tests the description of the settings for IDEs, which the build generates from {@link Settings}.
 */
class SettingsMetadataIT {

    @Test
    void everySettingIsExplained() throws IOException {
        try (InputStream file =
                Settings.class.getResourceAsStream(
                        "/META-INF/spring-configuration-metadata.json")) {
            JsonNode properties = JsonMapper.shared().readTree(file).path("properties");
            int settings =
                    Settings.class.getRecordComponents().length
                            + NodesFile.Fields.class.getRecordComponents().length;
            assertThat(properties).hasSize(settings);
            assertThat(properties)
                    .allSatisfy(property ->
                            assertThat(property.path("description").asString(""))
                                    .as(property.path("name").asString())
                                    .isNotBlank());
        }
    }
}
