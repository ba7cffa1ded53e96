package dev.minidynamo.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.EmptyVariables;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.config.UnknownSettingsCheck;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Every setting, given in every way, and the value that the program then has. */
@Tag("slow")
class SettingSourcesTest {

    private static final CommandLine PROGRAM = MainCommand.commandLine("--help");

    private static final String NODES =
            """
            {"cluster": "file", "vnodes": 8, "n": 2, "r": 2, "w": 2, "siblings": %s,
             "nodes": [{"id": "a", "addr": "h:1"}, {"id": "b", "addr": "h:2"}, {"id": "c", "addr": "h:3"}]}
            """;

    /**
     * A setting, its text, and the value that the program should then have. For a setting that
     * takes several texts, the value is the list of these texts.
     */
    private record Row(String name, String text, Object value) {
        Row(String name, String text) {
            this(name, text, text);
        }

        Row(String name, List<String> texts) {
            this(name, String.join(",", texts), texts);
        }
    }

    private static final List<Row> SETTINGS =
            List.of(
                    // A value may be the name of a command, and must not be taken for that command.
                    new Row("id", "get"),
                    new Row("node", "agent"),
                    new Row("config", "nodes"),
                    new Row("zone", "status"),
                    new Row("data-dir", "export"),
                    new Row("tls", "console"),
                    new Row("cluster-size", "5", 5),
                    new Row("first-port", "8090", 8090),
                    new Row("supervised", "1", true),
                    new Row("local-nodes", List.of("n1", "n2")),
                    new Row("start-cache", "false", false),
                    new Row("listen", "h:1", new HostPort("h", 1)),
                    new Row("addr", "h:2", new HostPort("h", 2)),
                    new Row("agent", "h:3", new HostPort("h", 3)),
                    new Row("join", List.of("a:1", "b:2")),
                    new Row("hosts", List.of("init", "b.example")),
                    new Row("origins", List.of("http://a:1", "https://b.example")),
                    new Row("published", List.of("n1=h:1", "n2=h:2")),
                    new Row("kvwal", "old/kv.wal"),
                    new Row("heap", "512m"),
                    new Row("sync", "interval(100ms)", new SyncMode.Interval(100)),
                    new Row("mode", "strict", QuorumMode.STRICT),
                    new Row("snap-interval", "1m30s", Duration.ofSeconds(90)),
                    new Row("ae", "off", false),
                    new Row("ae-interval", "PT2S", Duration.ofSeconds(2)),
                    new Row("ae-max", "17", 17),
                    new Row("hints", "no", false),
                    new Row("max-value-bytes", "4096", 4096),
                    new Row("fault-injection", "on", true),
                    new Row("read-only", "t", true),
                    new Row("drain", "6s", Duration.ofSeconds(6)),
                    new Row("secret", "one, two"),
                    new Row("other-secret", "a[0]"),
                    new Row("api-token", "12345"),
                    new Row("tls-client-auth", "need"),
                    new Row("insecure", "yes", true));

    private static final List<Row> FIELDS =
            List.of(
                    new Row("cluster", "other"),
                    new Row("vnodes", "16", 16),
                    new Row("n", "3", 3),
                    new Row("r", "1", 1),
                    new Row("w", "1", 1),
                    new Row("siblings", List.of("cart/", "list/")));

    private enum Way {
        FILE,
        VARIABLE,
        FLAG,
        PROPERTY_FLAG
    }

    @TempDir static Path folder;

    static Stream<Row> rows() {
        return Stream.concat(SETTINGS.stream(), FIELDS.stream());
    }

    @Test
    void theTableHasEverySetting() {
        assertThat(SETTINGS.stream().map(Row::name))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Settings.class.getRecordComponents())
                                .map(SettingSourcesTest::name)
                                .toList());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aValueMeansTheSameEverywhere(Row row) throws Exception {
        assertThat(used(row.name)).isNotEqualTo(row.value);
        for (Way way : Way.values()) {
            assertThat(used(row.name, source(way, row.name, row.text)))
                    .as("%s", way)
                    .isEqualTo(row.value);
            if (row.value instanceof List<?> texts) {
                assertThat(used(row.name, source(way, row.name, texts.getFirst().toString())))
                        .as("one element, %s", way)
                        .isEqualTo(texts.subList(0, 1));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void anEmptyValueIsTheDefault(Row row) throws Exception {
        // A setting that is a field of nodes.json has its value there as the default. It is tested
        // only as a variable, because only a variable can be empty by accident.
        List<Way> ways =
                FIELDS.contains(row)
                        ? List.of(Way.VARIABLE)
                        : List.of(Way.FILE, Way.VARIABLE, Way.PROPERTY_FLAG);
        for (Way way : ways) {
            assertThat(used(row.name, source(way, row.name, "")))
                    .as("%s", way)
                    .isEqualTo(used(row.name));
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void anEmptyVariableDoesNotHideTheFile(Row row) throws Exception {
        assertThat(
                        used(
                                row.name,
                                source(Way.FILE, row.name, row.text),
                                source(Way.VARIABLE, row.name, "")))
                .isEqualTo(row.value);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aListIsTakenOrRefused(Row row) throws Exception {
        List<String> texts = List.of(row.text.split(","));
        String last = texts.getLast();
        for (PropertySource<?> list :
                List.of(
                        source(Way.FILE, row.name, "\n- '" + String.join("'\n- '", texts) + "'"),
                        variables(
                                Map.of(
                                        variable(row.name) + "_0",
                                        texts.getFirst(),
                                        variable(row.name) + "_1",
                                        last)),
                        new SimpleCommandLinePropertySource(
                                "--dynamo." + row.name + "[0]=" + texts.getFirst(),
                                "--dynamo." + row.name + "[1]=" + last))) {
            if (row.value instanceof List<?>) {
                assertThat(used(row.name, list)).as(list.getName()).isEqualTo(row.value);
                // DYNAMO_FIRST_PORT_0 is not refused, because Kubernetes sets variables with such
                // names.
            } else if (!list.containsProperty("DYNAMO_FIRST_PORT_0")) {
                assertThatThrownBy(() -> used(row.name, list))
                        .isInstanceOf(CommandException.class)
                        .hasMessageStartingWith(row.name + " must be a single value");
            }
        }
    }

    @Test
    void anEmptyFlagIsRefused() {
        assertThatThrownBy(() -> source(Way.FLAG, "data-dir", ""))
                .hasMessageContaining("omit the flag");
    }

    @Test
    void anEmptyListSwitchesSiblingsOff() throws Exception {
        assertThat(used("siblings", source(Way.FILE, "siblings", "[]"))).isEqualTo(List.of());
        assertThat(used("siblings", source(Way.PROPERTY_FLAG, "siblings", "")))
                .isEqualTo(List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[\"a/\", \"b/\"]", "\"a/,b/\"", "\"a/, b/\""})
    void theSiblingsOfNodesJsonAreAListOrAText(String json) throws IOException {
        assertThat(cluster(json, new AbstractEnvironment() {}).siblings())
                .containsExactly("a/", "b/");
    }

    @Test
    void theDefaultsInTheManualAndInTheHelpAreThoseOfTheProgram() throws Exception {
        List<MatchResult> manual =
                Pattern.compile("(?m)^\\| `([a-z-]+)` \\| `([^`]+)` \\|")
                        .matcher(Files.readString(Path.of("docs/cli.md")))
                        .results()
                        // The defaults of these settings depend on the kind of server that is
                        // started.
                        .filter(row -> !row.group(1).matches("addr|data-dir|fault-injection"))
                        .toList();
        assertThat(manual).hasSizeGreaterThan(10);
        for (MatchResult row : manual) {
            String name = row.group(1);
            assertThat(used(name, source(Way.VARIABLE, name, row.group(2))))
                    .as(name)
                    .isEqualTo(used(name));
            var flag = PROGRAM.getCommandSpec().findOption("--" + name);
            if (flag != null) {
                assertThat(flag.description()[0]).contains("(default: " + row.group(2) + ")");
            }
        }
    }

    /** Returns the value of a setting after the checks of a start. */
    private static Object used(String name, PropertySource<?>... sources) throws Exception {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        Stream.of(sources).forEach(environment.getPropertySources()::addFirst);
        EmptyVariables.removeFrom(environment);
        assertThat(UnknownSettingsCheck.check(environment)).isEmpty();
        Record values =
                FIELDS.stream().anyMatch(field -> field.name.equals(name))
                        ? cluster("[\"file/\"]", environment)
                        : SettingsBinder.bind(environment, Settings.class);
        return Stream.of(values.getClass().getRecordComponents())
                .filter(component -> name(component).equals(name))
                .findFirst()
                .orElseThrow()
                .getAccessor()
                .invoke(values);
    }

    private static ClusterConfig cluster(String siblings, ConfigurableEnvironment environment)
            throws IOException {
        Path file = Files.writeString(folder.resolve("nodes.json"), NODES.formatted(siblings));
        return NodesFile.read(file.toString(), environment);
    }

    private static PropertySource<?> source(Way way, String name, String text) throws IOException {
        return switch (way) {
            case FILE -> {
                byte[] yaml = ("dynamo." + name + ": " + text).getBytes(StandardCharsets.UTF_8);
                yield new YamlPropertySourceLoader()
                        .load("file", new ByteArrayResource(yaml))
                        .getFirst();
            }
            case VARIABLE -> variables(Map.of(variable(name), text));
            case FLAG -> {
                if (name.equals("node")) {
                    yield flags("agent", "--node", text);
                }
                boolean hasFlag = PROGRAM.getCommandSpec().findOption("--" + name) != null;
                yield hasFlag ? flags("--" + name, text) : source(Way.PROPERTY_FLAG, name, text);
            }
            case PROPERTY_FLAG -> flags("--dynamo." + name + "=" + text);
        };
    }

    private static PropertySource<?> flags(String... arguments) {
        ParseResult parsed = PROGRAM.parseArgs(CommandLineFlags.normalise(arguments));
        ParseResult command = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
        return new SimpleCommandLinePropertySource(
                CommandLineFlags.of(command.commandSpec(), command.unmatched())
                        .asSpringArguments());
    }

    private static PropertySource<?> variables(Map<String, Object> variables) {
        return new SystemEnvironmentPropertySource("systemEnvironment", variables);
    }

    private static String variable(String name) {
        return "DYNAMO_" + name.replace('-', '_').toUpperCase(Locale.ROOT);
    }

    private static String name(RecordComponent component) {
        return DataObjectPropertyName.toDashedForm(component.getName());
    }
}
