package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.state.RingFile;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Servers that are started with properties of Spring Boot which contradict their settings. */
class BootPropertiesIT {

    private static final String SECRET = "Authorization: Bearer hush\r\n";
    private static final String ALL_ENDPOINTS =
            "--management.endpoints.web.exposure.include=*"
                    + " --management.endpoints.access.default=unrestricted";

    @TempDir private static Path keys;

    private final RealFolder folder = RealFolder.create();
    private final List<Integer> ports = RealFolder.freePorts(5);
    private final int nodePort = ports.get(0);
    private final int mainPort = ports.get(1);
    private final int managementPort = ports.get(2);
    private final int agentPort = ports.get(4);
    private final Map<String, String> variables = new TreeMap<>();
    private RunningProgram program;

    @BeforeAll
    static void createAKey() throws Exception {
        ManualCommands.type(
                keys,
                "keytool -genkeypair -keyalg EC -alias node -dname CN=localhost"
                        + " -ext san=ip:127.0.0.1 -keystore node.p12 -storepass changeit");
    }

    @AfterEach
    void end() throws IOException {
        if (program != null) {
            program.terminate();
        }
        folder.remove();
    }

    @Test
    void theManagementPortOfAnAgentNeedsTheSecretExceptForMonitoring() throws IOException {
        variables.put("DYNAMO_SECRET", "hush");
        start(
                1,
                "agent --node=n1 MANAGEMENT --management.server.base-path=/m"
                        + " --management.endpoints.web.path-mapping.beans=metrics/beans"
                        + " --management.endpoint.health.group.own.include=livenessState"
                        + " --management.endpoint.health.group.own.additional-path=management:/own "
                        + ALL_ENDPOINTS);
        awaitLine(" is up after ");

        for (String path :
                List.of(
                        "actuator",
                        "actuator/health/liveness",
                        "actuator/info",
                        "actuator/metrics/jvm.threads.live",
                        "actuator/prometheus",
                        "actuator/scheduledtasks",
                        "own")) {
            assertThat(manage("GET", "/m/" + path, "any.example", "")).as(path).isEqualTo(200);
        }
        for (String endpoint : List.of("env", "%65nv", "env;a=b", "threaddump", "metrics/beans")) {
            String path = "/m/actuator/" + endpoint;
            assertThat(manage("GET", path, "localhost", "")).as(path).isEqualTo(401);
            assertThat(manage("GET", path, "localhost", SECRET)).as(path).isEqualTo(200);
        }
        assertThat(manage("GET", "/m/actuator/health/../env", "localhost", "")).isEqualTo(404);
        assertThat(manage("POST", "/m/actuator/shutdown", "localhost", "")).isEqualTo(401);
        assertThat(manage("GET", "/m/actuator/heapdump", "localhost", SECRET)).isEqualTo(404);
        assertThat(log()).contains("The endpoint heapdump stays closed");
    }

    @Test
    void aDashboardKeepsItsChecksOnTheManagementPortAndTheFieldsOfItsJson() throws IOException {
        start(
                1,
                "console LISTEN MANAGEMENT --read-only --server.http2.enabled=true"
                        + " --server.forward-headers-strategy=native"
                        + " --spring.jackson.property-naming-strategy=UPPER_SNAKE_CASE "
                        + ALL_ENDPOINTS);
        awaitLine("Dashboard: http://localhost:" + mainPort);

        assertThat(manage("GET", "/actuator/env", "localhost", "")).isEqualTo(200);
        assertThat(manage("GET", "/actuator/env", "any.example", "X-Forwarded-Host: localhost\r\n"))
                .isEqualTo(403);
        assertThat(
                        manage(
                                "POST",
                                "/actuator/shutdown",
                                "localhost",
                                "Origin: http://localhost\r\n"))
                .isEqualTo(403);
        assertThat(get(managementPort, "/actuator").text())
                .contains("heapdump"); // no secret is set
        assertThat(get(mainPort, "/control/nodes").text()).contains("\"status\":405");
        assertThat(log())
                .contains("spring.jackson.property-naming-strategy is ignored")
                .contains("server.http2.enabled is ignored");
    }

    @Test
    void aManagementPortWithoutTheTlsOfTheMainPortServesOnlyMonitoring() throws IOException {
        start(
                1,
                "console LISTEN MANAGEMENT TLS --management.server.ssl.enabled=false "
                        + ALL_ENDPOINTS);
        awaitLine("Dashboard: https://localhost:" + mainPort);

        assertThat(get(managementPort, "/actuator/prometheus").status()).isEqualTo(200);
        assertThat(get(managementPort, "/actuator/env").status()).isEqualTo(403);
        assertThat(get(managementPort, "/actuator").text()).doesNotContain("heapdump");
        assertThat(log()).contains("it has no TLS, unlike the main port");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 | --id=n1 TLS --dynamo.tls-client-auth=need --server.ssl.enabled=false | would serve plain HTTP; remove server.ssl.enabled
                    1 | console LISTEN TLS --server.ssl.enabled=false | would serve plain HTTP; remove server.ssl.enabled
                    2 | --id=n1 KEY_STORE | replace server.ssl by the setting tls
                    1 | agent --node=n1 KEY_STORE | replace server.ssl by the setting tls
                    1 | simulate LISTEN --server.ssl.enabled=true | server.ssl or management.server.ssl cannot be used
                    1 | simulate LISTEN --management.server.address=127.0.0.1 | needs a separate port
                    1 | simulate LISTEN --server.jetty.threads.max=2 | correct server.jetty.threads.max
                    1 | simulate LISTEN --server.jetty.threads.max=2 --server.jetty.threads.min=1 | correct server.jetty.threads.max
                    1 | --id=n1 --spring.main.web-application-type=none | would switch off the web server
                    1 | --id=n1 --spring.config.location=file:missing.yaml | missing.yaml
                    """)
    void aConflictEndsTheStartWithOneSentence(int nodes, String arguments, String advice) {
        start(nodes, arguments);

        assertThat(program.exitStatus()).as(log()).isEqualTo(2);
        assertThat(log().lines().filter(line -> line.startsWith("mini-dynamo: ")))
                .singleElement()
                .asString()
                .contains(advice);
        assertThat(log()).doesNotContain("\tat ");
    }

    @ParameterizedTest
    @CsvSource({
        "--id=n1 KEY_STORE, Node n1 is up: https://",
        "simulate LISTEN KEY_STORE, Lessons: https://"
    })
    void aServerThatOnlyClientsCallMayGetTlsFromSpringBoot(String arguments, String line) {
        start(1, arguments);

        awaitLine(line);
    }

    @Test
    void aNodeIsNotAloneIfAnotherHasJoinedItsRing() throws IOException {
        List<Member> members =
                List.of(
                        new Member(new NodeId("n1"), "127.0.0.1:" + nodePort, "", null),
                        new Member(new NodeId("n2"), "127.0.0.1:" + ports.get(3), "", null));
        ClusterConfig grown = new ClusterConfig("default", members, 8, 1, 1, 1);
        try (FileDisk disk = FileDisk.open(folder.path().resolve("data"))) {
            new RingFile(disk).write(new Membership(1, grown, null, /* membersFromFile= */ false));
        }

        start(1, "--id=n1 KEY_STORE");

        awaitLine("replace server.ssl by the setting tls");
        assertThat(program.exitStatus()).isEqualTo(2);
    }

    @Test
    void aNodeKeepsItsDefaultsBelowTheUsersFileAndNamesWhatItIgnores() throws IOException {
        folder.write("own.properties", "info.build.name=Shop\nserver.jetty.threads.max=17\n");
        start(
                1,
                "--id=n1 --spring.config.location="
                        + folder.path().resolve("own.properties").toUri());
        awaitLine("Node n1 is up: http://127.0.0.1:" + nodePort);

        assertThat(get(nodePort, "/actuator/prometheus").status()).isEqualTo(200);
        assertThat(get(nodePort, "/actuator/info").text()).contains("\"Shop\"", "\"mini-dynamo\"");
        String longHeader = "Padding: " + "x".repeat(33_000) + "\r\n";
        assertThat(
                        RawHttp.send(nodePort, "GET", "/actuator/info", longHeader, new byte[0])
                                .status())
                .isEqualTo(200);
        assertThat(log().lines().filter(line -> line.contains(" ignored")))
                .singleElement()
                .asString()
                .contains(" server.jetty.threads.max is ignored");
    }

    /** Starts the program. The words in capitals stand for arguments with ports and paths. */
    private void start(int nodes, String arguments) {
        String second = ",{\"id\":\"n2\",\"addr\":\"127.0.0.1:%d\"}".formatted(ports.get(3));
        folder.write(
                "nodes.json",
                """
                {"nodes": [{"id": "n1", "addr": "127.0.0.1:%d", "agent": "127.0.0.1:%d"}%s],
                 "vnodes": 8, "n": 1, "r": 1, "w": 1}
                """
                        .formatted(nodePort, agentPort, nodes == 2 ? second : ""));
        variables.put("DYNAMO_CONFIG", folder.path().resolve("nodes.json").toString());
        variables.put("DYNAMO_DATA_DIR", folder.path().resolve("data").toString());
        List<String> words = new ArrayList<>();
        for (String word : arguments.split(" ")) {
            words.addAll(expand(word));
        }
        program = HostedProgram.start(words, variables, folder.path().resolve("server.log"));
    }

    private List<String> expand(String word) {
        String key = keys.resolve("node.p12").toUri().toString();
        return switch (word) {
            case "LISTEN" -> List.of("--listen=127.0.0.1:" + mainPort);
            case "MANAGEMENT" -> List.of("--management.server.port=" + managementPort);
            case "KEY_STORE" ->
                    List.of(
                            "--server.ssl.key-store=" + key,
                            "--server.ssl.key-store-password=changeit");
            case "TLS" ->
                    List.of(
                            "--dynamo.tls=node",
                            "--spring.ssl.bundle.jks.node.keystore.location=" + key,
                            "--spring.ssl.bundle.jks.node.keystore.password=changeit");
            default -> List.of(word);
        };
    }

    private String log() {
        return folder.read("server.log");
    }

    private void awaitLine(String text) {
        await().atMost(Duration.ofMinutes(2))
                .until(() -> log().contains(text) || !program.isAlive());
        assertThat(log()).contains(text);
    }

    private static RawHttp.Answer get(int port, String path) throws IOException {
        return RawHttp.send(port, "GET", path, "", new byte[0]);
    }

    /** Returns the status of a request to the management port. */
    private int manage(String method, String path, String host, String headers) throws IOException {
        String request =
                "%s %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\nContent-Length: 0\r\n%s\r\n"
                        .formatted(method, path, host, headers);
        return RawHttp.exchange(managementPort, request.getBytes(StandardCharsets.UTF_8)).status();
    }
}
