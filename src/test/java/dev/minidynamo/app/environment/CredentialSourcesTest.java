package dev.minidynamo.app.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.minidynamo.cli.servers.CommandErrorPrinter;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.ConfigTrees;
import dev.minidynamo.config.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.support.SpringApplicationJsonEnvironmentPostProcessor;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Sets each credential through each source, with Spring Boot's own readers. The server must require
 * the credential as it was typed, or end with an error that does not show it.
 */
class CredentialSourcesTest {

    private static final SpringApplication APPLICATION = new SpringApplication();

    /** Every test value that is not empty contains this text, which no error may show. */
    private static final String HUSH = "4711";

    private enum Source {
        VARIABLE,
        FLAG,
        SYSTEM_PROPERTY,
        JSON,
        YAML,
        PROFILE,
        PROPERTIES,
        CONFIG_TREE,
        PLACEHOLDER
    }

    @TempDir Path folder;

    private final Map<String, Object> variables = new HashMap<>();
    private final Map<String, Object> systemProperties = new HashMap<>();
    private final List<String> flags = new ArrayList<>();

    static Stream<Arguments> credentialsAndSources() {
        return Stream.of("secret", "other-secret", "api-token")
                .flatMap(name ->
                        Stream.of(Source.values()).map(source -> Arguments.of(name, source)));
    }

    @ParameterizedTest
    @MethodSource("credentialsAndSources")
    void aCredentialIsRequiredAsItWasTyped(String name, Source source) throws IOException {
        for (String text : List.of("04711", "*a4711 #b, c: $d=")) {
            set(source, "dynamo." + name, text);
            assertThat(credential(name)).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @MethodSource("credentialsAndSources")
    void anEmptyVariableHidesNoSource(String name, Source source) throws IOException {
        set(Source.VARIABLE, "dynamo." + name, "");
        assertThat(start().confidential()).isEmpty();

        set(source, "dynamo." + name, HUSH);
        assertThat(credential(name)).isEqualTo(HUSH);
    }

    @ParameterizedTest
    @MethodSource("credentialsAndSources")
    void anEmptyOrMalformedCredentialEndsTheStart(String name, Source source) throws IOException {
        for (String text : source == Source.VARIABLE ? List.of(" ", "\r") : List.of("", " ")) {
            set(source, "dynamo." + name, text);
            assertThat(error()).contains("is empty", "quotes");
        }
        set(source, "dynamo." + name, "ä4711");
        assertThat(error()).startsWith(name + " contains a character");
        if (source != Source.VARIABLE && source != Source.FLAG) {
            set(source, "dynamo." + name, "a${4711}");
            assertThat(error()).contains("cannot be replaced");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dynamo.secret:",
                "dynamo.secret: ~",
                "dynamo.secret: #4711",
                "dynamo.secret: &4711",
                "dynamo.secret: 04711",
                "dynamo.secret: 4711e3",
                "dynamo.secret: off",
                "dynamo.secret: []",
                "dynamo.secret: {}",
                "dynamo.secret: [4711]",
                "dynamo.secret: {a4711}",
                "dynamo.secret: *4711",
                "dynamo.secret: !4711",
                "dynamo.secret: !4711 a",
                "dynamo.secret: @4711",
                "dynamo.secret: ${UNSET:}",
                "dynamo.secret: ${UNSET}",
                "dynamo.secret: |\n  4711\n",
                "dynamo.secret:4711",
                "dynamo.secret=4711",
                "dynamo:\n  secret:4711",
                "dynamo:\nsecret: a4711",
                "dynamo:\n- secret: a4711",
                "spring:\n  dynamo:\n    secret: a4711",
                "mini-dynamo.secret: a4711",
                "dev.minidynamo.secret: a4711",
                "DYNAMO_SECRET: a4711",
                "dynamo.secret-file: /a4711"
            })
    void aSlipInYamlEndsTheStart(String text) throws IOException {
        Files.writeString(folder.resolve("application.yaml"), text);
        assertThat(error()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"dynamo\": {\"secret\": 4711}}",
                "{\"dynamo\": {\"secret\": null}}",
                "{\"dynamo\": {\"secret\": a4711}}",
                "'{\"dynamo.secret\": \"4711\"}'",
                "{dynamo.secret:4711}"
            })
    void aSlipInJsonEndsTheStart(String text) {
        variables.put("SPRING_APPLICATION_JSON", text);
        assertThat(error()).containsAnyOf("quotes", "SPRING_APPLICATION_JSON");
    }

    @ParameterizedTest
    @CsvSource({
        "VARIABLE, DYNAMO_SECRET_FILE",
        "VARIABLE, DYNAMO_SECRET__FILE",
        "VARIABLE, DYNAMO_SECRET_NAME",
        "VARIABLE, DYNAMO_TOKEN",
        "VARIABLE, DYNAMO_PASSWORD",
        "VARIABLE, MINI_DYNAMO_SECRET",
        "VARIABLE, DYNAMO_ADMIN_PASSWORD",
        "VARIABLE, SPRING_SECURITY_USER_PASSWORD",
        "VARIABLE, FILE__DYNAMO_SECRET",
        "SYSTEM_PROPERTY, DYNAMO_SECRET",
        "JSON, DYNAMO_API_TOKEN",
        "PROPERTIES, DYNAMO_SECRET",
        "CONFIG_TREE, dynamo_secret",
        "CONFIG_TREE, dynamo-secret",
        "CONFIG_TREE, api-token"
    })
    void aNameThatSpringWouldIgnoreEndsTheStartUnlessAFileRefersToIt(Source source, String name)
            throws IOException {
        set(source, name, HUSH);
        assertThat(error()).startsWith(name).contains("configtree:");

        set(Source.YAML, "dynamo.secret", "${" + name + "}");
        assertThat(start().secret()).isEqualTo(HUSH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DYNAMO_OTHER_SECRET_PATH", "DYNAMO_API_TOKEN_FILE"})
    void aFileVariableEndsTheStartEvenIfThereIsASecret(String name) {
        variables.put("DYNAMO_SECRET", HUSH);
        variables.put(name, "/run/secrets/other");
        assertThat(error()).startsWith(name).contains("configtree:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DYNAMO_APITOKEN", "dynamo_api_token", "dynamo.api-token"})
    void aVariableMayHaveAnySpellingThatSpringReads(String name) {
        variables.put(name, HUSH);
        assertThat(start().apiToken()).isEqualTo(HUSH);
    }

    @Test
    void theVariablesOfOtherProgramsAreNoCredentials() {
        Stream.of(
                        "SECRET",
                        "API_TOKEN",
                        "DYNAMODB_SECRET",
                        "DYNAMO_SECRET_ACCESS_KEY",
                        "DYNAMO_ACCESS_KEY_ID",
                        "MINI_DYNAMO_OPTIONAL_SECRET",
                        "DYNAMO_TOKEN_ISSUER_SERVICE_HOST",
                        "DYNAMO_SECRETS_SERVICE_PORT_HTTP",
                        "DYNAMO_SECRETS_PORT",
                        "DYNAMO_SECRETS_PORT_80_TCP_ADDR")
                .forEach(name -> variables.put(name, HUSH));
        variables.put("DYNAMO_SECRET_FILE", "");
        assertThat(start().confidential()).isEmpty();
    }

    @Test
    void aLoggerIsNoCredential() throws IOException {
        set(Source.YAML, "logging.level.dev.minidynamo.api.KeyLine", "debug");
        assertThat(start().confidential()).isEmpty();
    }

    @Test
    void aCredentialInJavaOptsEndsTheStartUnlessAScriptHasPassedItToJava() throws IOException {
        variables.put("JAVA_OPTS", "-Xmx1g -Ddynamo.secret=" + HUSH);
        assertThat(error()).startsWith("JAVA_OPTS").contains("DYNAMO_SECRET");

        set(Source.SYSTEM_PROPERTY, "dynamo.secret", HUSH);
        assertThat(start().secret()).isEqualTo(HUSH);
    }

    @Test
    void aFolderInPlaceOfTheFileOfACredentialEndsTheStart() throws IOException {
        set(Source.CONFIG_TREE, "dynamo.sync", "true");
        Files.createDirectory(folder.resolve("secrets/dynamo.secret"));
        assertThat(error()).contains("dynamo.secret is a folder");
    }

    @ParameterizedTest
    @CsvSource({
        "'',               /,  would be ignored",
        "optional:file:,   /,  would be ignored",
        "'',               '', is a folder",
        "configtree:,      '', must end with a slash",
        "optional:configtree:, '', must end with a slash"
    })
    void aSlipInTheLocationOfAConfigTreeEndsTheStart(String prefix, String end, String cause)
            throws IOException {
        set(Source.CONFIG_TREE, "dynamo.secret", HUSH);
        String location = prefix + folder.resolve("secrets") + end;
        variables.put("SPRING_CONFIG_IMPORT", location);
        assertThat(error()).contains(cause, "configtree:");

        variables.clear();
        set(Source.YAML, "spring.config.import", location);
        assertThat(error()).contains(cause, "configtree:");
    }

    @Test
    void aFolderMayHaveBothSettingsAndCredentials() throws IOException {
        set(Source.CONFIG_TREE, "dynamo.secret", HUSH);
        variables.put("SPRING_CONFIG_ADDITIONAL_LOCATION", folder.resolve("secrets") + "/");
        assertThat(start().secret()).isEqualTo(HUSH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"secrets", "secrets/dynamo.secret", "secrets/other"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void aDanglingLinkEndsTheStartIfItMayHideACredential(String name) throws IOException {
        Path link = folder.resolve(name);
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, folder.resolve("missing"));
        variables.put("SPRING_CONFIG_IMPORT", "optional:configtree:" + folder + "/secrets/");

        if (name.endsWith("other")) {
            assertThat(start().confidential()).isEmpty();
        } else {
            assertThat(error()).startsWith(link + " is a link");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "configtree:%s/secrets/",
                "optional:configtree:%s/none/, configtree:%<s/*/",
                "configtree:%s/secrets/, configtree:%<s/empty/",
                "configtree:%s/earlier/, configtree:%<s/secrets/"
            })
    void aCommandReadsTheSameFileAsAServer(String pattern) throws IOException {
        Files.createDirectory(folder.resolve("empty"));
        Path earlier = Files.createDirectory(folder.resolve("earlier"));
        Files.writeString(earlier.resolve("dynamo.secret"), "not-" + HUSH);
        set(Source.CONFIG_TREE, "dynamo.secret", HUSH + "\r");
        String imports = pattern.formatted(folder);
        variables.put("SPRING_CONFIG_IMPORT", imports);

        assertThat(ConfigTrees.read(imports, "dynamo.secret")).isEqualTo(start().secret());
        assertThat(ConfigTrees.read(imports, "dynamo.api-token")).isNull();
    }

    @Test
    void aFolderInPlaceOfTheFileOfSettingsEndsTheStart() throws IOException {
        systemProperties.put("user.dir", folder.resolve("app").toString());
        Files.createDirectories(folder.resolve("app/application.yaml"));
        assertThat(error()).contains("application.yaml is a folder");
    }

    @Test
    void aWholeValueMayBeAPlaceholderOutsideAFile() throws IOException {
        variables.put("OWN_NAME", HUSH);
        set(Source.JSON, "dynamo.secret", "${OWN_NAME}");
        assertThat(start().secret()).isEqualTo(HUSH);
    }

    @Test
    void anEnvFileIsTakenLiterally() {
        variables.put("DYNAMO_SECRET", "\"4711\"");
        assertThat(start().secret()).isEqualTo("\"4711\"");

        variables.put("DYNAMO_SECRET", "4711\r");
        assertThat(error()).startsWith("secret contains a character");
    }

    @Test
    void aFileOfAConfigTreeLosesOnlyItsLineEnd() throws IOException {
        set(Source.CONFIG_TREE, "dynamo.secret", "4711\r");
        assertThat(start().secret()).isEqualTo(HUSH);

        set(Source.CONFIG_TREE, "dynamo.secret", "4711${a:b}");
        assertThat(error()).contains("cannot be replaced");
    }

    @Test
    void anEmptyVariableOfSpringBootHidesNoProfile() throws IOException {
        set(Source.PROFILE, "dynamo.secret", HUSH);
        set(Source.YAML, "spring.profiles.active", "prod");
        variables.put("SPRING_PROFILES_ACTIVE", "");
        assertThat(start().secret()).isEqualTo(HUSH);
    }

    @Test
    void aVariableMayFillTheGapInAFile() throws IOException {
        set(Source.YAML, "dynamo.secret", "");
        set(Source.VARIABLE, "dynamo.secret", HUSH);
        assertThat(start().secret()).isEqualTo(HUSH);
    }

    /** Sets a property with the quoting that its source needs. */
    private void set(Source source, String name, String text) throws IOException {
        switch (source) {
            case VARIABLE ->
                    variables.put(name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT), text);
            case FLAG -> {
                flags.clear();
                flags.add("--" + name + "=" + text);
            }
            case SYSTEM_PROPERTY -> systemProperties.put(name, text);
            case JSON ->
                    variables.put(
                            "SPRING_APPLICATION_JSON", "{\"%s\": \"%s\"}".formatted(name, text));
            case YAML ->
                    Files.writeString(
                            folder.resolve("application.yaml"), name + ": '" + text + "'");
            case PROFILE -> {
                variables.put("SPRING_PROFILES_ACTIVE", "prod");
                Files.writeString(
                        folder.resolve("application-prod.yaml"), name + ": '" + text + "'");
            }
            case PROPERTIES ->
                    Files.writeString(
                            folder.resolve("application.properties"), name + "=" + text + "\r\n");
            case CONFIG_TREE -> {
                Path tree = Files.createDirectories(folder.resolve("secrets"));
                variables.put("SPRING_CONFIG_IMPORT", "configtree:" + tree + "/");
                Files.writeString(tree.resolve(name), text + "\n");
            }
            case PLACEHOLDER -> {
                variables.put("OWN_NAME", text);
                set(Source.YAML, name, "${OWN_NAME}");
            }
        }
    }

    /** Prepares the environment in the order of a real start. */
    private Settings start() {
        systemProperties.put("spring.config.location", folder.toUri().toString());
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        MutablePropertySources sources = environment.getPropertySources();
        sources.addLast(new SimpleCommandLinePropertySource(flags.toArray(String[]::new)));
        sources.addLast(new MapPropertySource("systemProperties", systemProperties));
        sources.addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables));
        ConfigurationPropertySources.attach(environment);
        new EnvironmentSteps.BeforeFiles().postProcessEnvironment(environment, APPLICATION);
        new SpringApplicationJsonEnvironmentPostProcessor()
                .postProcessEnvironment(environment, APPLICATION);
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        new EnvironmentSteps.AfterFiles().postProcessEnvironment(environment, APPLICATION);
        return EnvironmentSteps.beforeBeans(
                environment,
                new CommandLineFlags(Map.of(), flags),
                /* wholeCluster= */ false,
                warning -> assertThat(warning).doesNotContain(HUSH));
    }

    private String credential(String name) {
        Settings settings = start();
        return switch (name) {
            case "secret" -> settings.secret();
            case "other-secret" -> settings.otherSecret();
            default -> settings.apiToken();
        };
    }

    /** Returns the sentence with which the start ends. */
    private String error() {
        Throwable failure = catchThrowable(this::start);
        assertThat(failure).as("the failure of the start").isNotNull();
        CommandException expected = CommandErrorPrinter.expected(failure);
        assertThat(expected).as("the sentence for %s", failure).isNotNull();
        assertThat(expected.sentence()).doesNotContain(HUSH);
        return expected.sentence();
    }
}
