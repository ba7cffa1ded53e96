package dev.minidynamo.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.cli.servers.CommandErrorPrinter;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

class SettingsTest {

    private static final NodeId N1 = new NodeId("n1");

    private static Settings given(String... namesAndValues) {
        Map<String, Object> properties = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            properties.put("dynamo." + namesAndValues[i], namesAndValues[i + 1]);
        }
        return SettingsBinder.bind(environment(properties, Map.of()), Settings.class);
    }

    private static StandardEnvironment environment(
            Map<String, Object> properties, Map<String, Object> variables) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().remove("systemProperties");
        environment
                .getPropertySources()
                .replace(
                        "systemEnvironment",
                        new SystemEnvironmentPropertySource("systemEnvironment", variables));
        environment.getPropertySources().addLast(new MapPropertySource("file", properties));
        EmptyVariables.removeFrom(environment);
        return environment;
    }

    @Test
    void theDefaultsAreTheSafeOnes() {
        Settings settings = given();
        assertThat(settings.listenOr("h:9002")).isEqualTo(new HostPort("h", 9002));
        assertThat(settings.dataOf(N1)).isEqualTo(Path.of("data/n1"));
        assertThat(settings.sync()).isEqualTo(SyncMode.ALWAYS);
        assertThat(settings.mode()).isEqualTo(QuorumMode.SLOPPY);
        assertThat(settings.ae()).isTrue();
        assertThat(settings.aeMax()).isEqualTo(20_000);
        assertThat(settings.hints()).isTrue();
        assertThat(settings.faultInjection()).isNull();
        assertThat(settings.insecure()).isFalse();
    }

    @Test
    void whileTheSecretIsChangedKeysAcceptBothSecrets() {
        assertThat(given("secret", "old", "other-secret", "new").keyTokens())
                .containsExactly("old", "new");
    }

    @Test
    void everySettingIsTaken() {
        Settings settings =
                given(
                        "listen", "localhost:1234",
                        "data-dir", "/d",
                        "snap-interval", "1m30s",
                        "ae", "false",
                        "ae-interval", "PT2S",
                        "ae-max", "17",
                        "sync", "interval(100ms)",
                        "mode", "strict",
                        "hints", "false",
                        "fault-injection", "true");
        assertThat(settings.listenOr("h:1")).isEqualTo(new HostPort("localhost", 1234));
        assertThat(settings.dataOf(N1)).isEqualTo(Path.of("/d"));
        assertThat(settings.snapInterval()).isEqualTo(Duration.ofSeconds(90));
        assertThat(settings.ae()).isFalse();
        assertThat(settings.aeInterval()).isEqualTo(Duration.ofSeconds(2));
        assertThat(settings.aeMax()).isEqualTo(17);
        assertThat(settings.sync()).isEqualTo(new SyncMode.Interval(100));
        assertThat(settings.mode()).isEqualTo(QuorumMode.STRICT);
        assertThat(settings.hints()).isFalse();
        assertThat(settings.faultInjection()).isTrue();
    }

    @Test
    void aVariableWinsOverTheFileAndAnEmptyOneIsNone() {
        Map<String, Object> file =
                Map.of("dynamo.ae-max", 5, "dynamo.secret", "hush", "dynamo.data-dir", "/file");
        Map<String, Object> variables =
                Map.of("DYNAMO_DATA_DIR", "/variable", "DYNAMO_AE_MAX", "", "DYNAMO_API_TOKEN", "");
        Settings settings = SettingsBinder.bind(environment(file, variables), Settings.class);
        assertThat(settings.dataOf(N1)).isEqualTo(Path.of("/variable"));
        assertThat(settings.aeMax()).isEqualTo(5);
        assertThat(settings.secret()).isEqualTo("hush");
        assertThat(settings.apiToken()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"k7${v}#9!", "${PATH}", "a\\${b", "${a:b}${", "$${c}"})
    void whatIsTypedIntoAShellIsTakenAsItIs(String text) {
        StandardEnvironment environment =
                environment(Map.of(), Map.of("DYNAMO_SECRET", text, "PATH", "/bin"));
        environment
                .getPropertySources()
                .addFirst(new SimpleCommandLinePropertySource("--dynamo.data-dir=" + text));
        Settings settings = SettingsBinder.bind(environment, Settings.class);
        assertThat(settings.secret()).isEqualTo(text);
        assertThat(settings.dataDir()).isEqualTo(text);
    }

    @Test
    void aFileMayReferToAVariableEvenIfAnotherVariableHasTheSameText() {
        Map<String, Object> variables = Map.of("HUSH", "x", "DYNAMO_API_TOKEN", "${HUSH}");
        Settings settings =
                SettingsBinder.bind(
                        environment(Map.of("dynamo.secret", "${HUSH}"), variables), Settings.class);
        assertThat(settings.secret()).isEqualTo("x");
        assertThat(settings.apiToken()).isEqualTo("${HUSH}");
    }

    @Test
    void aFileMayReferToAVariable() {
        Map<String, Object> file =
                Map.of("dynamo.secret", "${HUSH}", "dynamo.api-token", "\\${HUSH}");
        Settings settings =
                SettingsBinder.bind(environment(file, Map.of("HUSH", "x")), Settings.class);
        assertThat(settings.secret()).isEqualTo("x");
        assertThat(settings.apiToken()).isEqualTo("${HUSH}");
    }

    /**
     * The values keep the meaning that they had in the first Mini Dynamo, which was written in Go.
     */
    @Test
    void zeroIsReadAsGoReadIt() {
        Settings settings = given("ae", "0", "ae-max", "0", "snap-interval", "0", "kvwal", "/d/x");
        assertThat(settings.ae()).isFalse();
        assertThat(settings.aeMax()).isEqualTo(given().aeMax());
        assertThat(settings.snapInterval()).isNull();
        assertThat(settings.dataOf(N1)).isEqualTo(Path.of("/d/n1"));
        assertThat(given("ae", "False").ae()).isFalse();
        assertThat(given("ae", "T").ae()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listen|nowhere|listen is \"nowhere\"; it must be host:port with a host of"
                        + " letters, digits, '.' and '-' and a port from 1 to 65535, such as"
                        + " 127.0.0.1:9001.",
                "listen|h:70000|listen is \"h:70000\"; it must be host:port with a host of"
                        + " letters, digits, '.' and '-' and a port from 1 to 65535, such as"
                        + " 127.0.0.1:9001.",
                "snap-interval|soon|snap-interval is \"soon\"; it must be a duration such as"
                        + " 1500ms, 1m30s or PT1M30S.",
                "snap-interval|1ms|snap-interval is \"1ms\"; it must be a duration of at least"
                        + " 10ms.",
                "ae|maybe|ae is \"maybe\"; it must be true or false.",
                "ae-interval|0|ae-interval is \"0s\"; it must be a duration of at least 10ms.",
                "ae-max|many|ae-max is \"many\"; it must be a whole number.",
                "cluster-size|x|nodes is \"x\"; it must be a whole number.",
                "first-port|x|port is \"x\"; it must be a whole number.",
                "sync|never|sync is \"never\"; it must be always, interval(100ms) or os.",
                "sync|interval(0)|sync is \"interval(0)\"; it must be always, interval(100ms) or"
                        + " os.",
                "sync|interval(500us)|sync is \"interval(500us)\"; it must be always,"
                        + " interval(100ms) or os.",
                "mode|loose|mode is \"loose\"; it must be sloppy or strict.",
                "heap|abc|heap is \"abc\"; it must be a size such as 256m or 1g.",
                "max-value-bytes|7340033|max-value-bytes is \"7340033\"; it must be a whole number"
                        + " from 1 to 7340032.",
            })
    void anInvalidValueIsReportedWithItsNameAndTheAcceptedValues(
            String name, String value, String sentence) {
        assertThatThrownBy(() -> given(name, value))
                .satisfies(e -> assertThat(sentenceOf(e)).isEqualTo(sentence));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dynamo.ae-intervall|did you mean ae-interval?",
                "dynamo.tlsClientAut|did you mean tls-client-auth?",
                "DYNAMO_TLS_CLIENT_AUHT|did you mean tls-client-auth?",
                "DYNAMO_DATADIRS|did you mean data-dir?",
                "DYNAMO_SECRTE|did you mean secret?",
                "DYNAMO_HOST|did you mean hosts?",
                "dynamo.colour|see --help.",
            })
    void anUnknownSettingIsRefusedWithTheNearest(String name, String hint) {
        StandardEnvironment environment =
                name.startsWith("DYNAMO_")
                        ? environment(Map.of(), Map.of(name, "x"))
                        : environment(Map.of(name, "x"), Map.of());
        assertThatThrownBy(() -> UnknownSettingsCheck.check(environment))
                .hasMessage("unknown setting " + name + "; " + hint);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DYNAMO_DATA_DIR",
                "DYNAMO_DATADIR",
                "dynamo.dataDir",
                "dynamo.nodes[0].addr",
                "DYNAMO_N",
                "DYNAMO_NODES_0_ADDR",
                "DYNAMO_START_CACHE",
                "DYNAMO_PORT",
                "DYNAMO_PORT_9001_TCP_ADDR",
                "DYNAMO_N1_SERVICE_HOST",
                "DYNAMO_HOME",
                "DYNAMODB_TABLE",
                "PATH"
            })
    void everySpellingOfASettingIsTakenAndSoIsWhatIsNotOurs(String name) {
        assertThat(UnknownSettingsCheck.check(environment(Map.of(), Map.of(name, "x")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DYNAMO_ENDPOINT",
                "DYNAMO_URL",
                "DYNAMO_ROLE",
                "DYNAMO_TABLE_2",
                "DYNAMO_REGION"
            })
    void aVariableOfAnotherProgramCausesOnlyAWarning(String name) {
        assertThat(UnknownSettingsCheck.check(environment(Map.of(), Map.of(name, "x"))))
                .containsExactly(name + " is no setting of Mini Dynamo; it is ignored.");
    }

    private static String sentenceOf(Throwable failure) {
        CommandException refused = CommandErrorPrinter.expected(failure);
        assertThat(refused).isNotNull();
        assertThat(refused.exitStatus()).isEqualTo(2);
        return refused.sentence();
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP://LocalHost:8000/, http://localhost:8000",
        "http://a:80, http://a",
        "https://a:443, https://a",
        "https://a:80, https://a:80",
        "http://[::1]:8080, http://[::1]:8080",
        "chrome-extension://abc, chrome-extension://abc"
    })
    void anOriginGetsTheFormThatBrowsersSend(String text, String origin) {
        assertThat(given("origins", text).origins()).containsExactly(origin);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "null",
                "localhost:8000",
                "http://*.example",
                "http://a/shop",
                "http://a:65536",
                "file://"
            })
    void aMalformedOriginEndsTheStart(String text) {
        assertThatThrownBy(() -> given("origins", "http://a," + text))
                .satisfies(e ->
                        assertThat(sentenceOf(e))
                                .startsWith(
                                        "origins is \"" + text + "\"; it must be origins such as"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"origins", "listen", "hosts"})
    void anErrorOmitsTheCredentialInAnAddress(String name) {
        assertThatThrownBy(() -> given(name, "http://me:hu@sh@a:1"))
                .satisfies(
                        e -> assertThat(sentenceOf(e)).startsWith(name + " is \"http://***@a:1\""));
    }

    @Test
    void theSecretIsNotInTheTextOfTheSettings() {
        assertThat(given("secret", "hush", "api-token", "psst").toString())
                .doesNotContain("hush", "psst");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "api-token"})
    void aTokenIsWhatAHeaderCanCarry(String name) {
        assertThatThrownBy(() -> given(name, "gehört"))
                .satisfies(e ->
                        assertThat(sentenceOf(e))
                                .isEqualTo(
                                        name
                                                + " contains a character that is not allowed in a"
                                                + " header; use printable ASCII characters."));
        assertThat(given(name, "correct horse; battery")).isNotNull();
    }
}
