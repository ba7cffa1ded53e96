package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RunningProgram;
import dev.minidynamo.system.support.TestRequests;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Walks through every route of a node, an agent and a dashboard, for each row of the table of
 * credentials in docs/security.md. The routes are the mappings of the running servers, so a new
 * route has to require the secret unless this test names it.
 */
class CredentialsIT {

    private static final String PROBES = "/actuator/health/(liveness|readiness)";
    private static final String PUBLIC_AT_NODE =
            PROBES + "|/|/health|/actuator/(health|info)|/v3/api-docs|/swagger-ui(\\.html|/.*)";
    private static final String KEYS = "/kv(/.*)?";
    private static final String VALUES_AT_NODE = KEYS + "|/notes|/copies(/.*)?";

    /** What a client sends. Each credential has the name of its constant as its value. */
    private enum Sent {
        NOTHING,
        GUESS,
        SECRET,
        TOKEN
    }

    private final RealFolder folder = RealFolder.create();
    private final List<Integer> ports = RealFolder.freePorts(3);
    private final int node = ports.get(0);
    private final int agent = ports.get(1);
    private final int dashboard = ports.get(2);
    private final List<RunningProgram> programs = new ArrayList<>();
    private final TestRequests operator = new TestRequests("SECRET");

    @BeforeEach
    void writeNodesFile() {
        folder.write(
                "nodes.json",
                """
                {"nodes": [{"id": "n1", "addr": "127.0.0.1:%d", "agent": "127.0.0.1:%d"}],
                 "vnodes": 8, "n": 1, "r": 1, "w": 1}
                """
                        .formatted(node, agent));
    }

    @AfterEach
    void stop() throws IOException {
        programs.reversed().forEach(RunningProgram::terminate);
        operator.close();
        folder.remove();
    }

    /** The last four columns list what a route accepts; an empty column means anything. */
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # set,                 values at a node, the rest and the agent, /kv at the dashboard, its pages
                    '',                    '',     '',     '',           ''
                    SECRET,                SECRET, SECRET, SECRET,       SECRET
                    SECRET TOKEN,          TOKEN,  SECRET, SECRET TOKEN, SECRET
                    SECRET INSECURE,       '',     SECRET, '',           ''
                    TOKEN INSECURE,        TOKEN,  '',     TOKEN,        ''
                    SECRET TOKEN INSECURE, TOKEN,  SECRET, TOKEN,        ''
                    """)
    void everyRouteRequiresWhatTheManualSays(
            String set, String values, String rest, String proxiedKeys, String pages)
            throws IOException {
        run(set, "agent", "--node=n1", "--fault-injection=true", dataDir());
        run(set, "console", "--listen=127.0.0.1:" + dashboard);
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> get(dashboard, "/events/state?page=live").contains("1 of 1 node"));

        Set<String> ofNode = routes(node);
        assertThat(ofNode).contains("PUT /kv/x", "POST /internal/get", "GET /actuator/env");
        Set<String> ofAgent = routes(agent);
        assertThat(ofAgent).anyMatch(route -> route.startsWith("POST /agent/"));
        Set<String> ofDashboard = routes(dashboard);
        assertThat(ofDashboard).contains("GET /keys/export", "POST /control/heal");
        // The proxy is a handler of Jetty, so Spring has no mapping for it.
        ofNode.stream().filter(route -> pathOf(route).matches(KEYS)).forEach(ofDashboard::add);

        walk(
                dashboard,
                ofDashboard,
                path -> path.matches(PROBES) ? "" : path.matches(KEYS) ? proxiedKeys : pages);
        walk(agent, ofAgent, path -> path.matches(PROBES) ? "" : rest);
        walk(
                node,
                ofNode,
                path ->
                        path.matches(PUBLIC_AT_NODE)
                                ? ""
                                : path.matches(VALUES_AT_NODE) ? values : rest);
    }

    @ParameterizedTest
    @CsvSource({
        "TOKEN, --id=n1,         api-token",
        "TOKEN, agent --node=n1, api-token",
        "TOKEN, console,         api-token",
        "TOKEN, --heap=256m,     api-token",
        "OTHER, --id=n1,         other-secret"
    })
    void aServerWithACredentialButNoSecretDoesNotStart(String set, String command, String named) {
        RunningProgram program = run(set, command.split(" "));

        assertThat(program.exitStatus()).isEqualTo(2);
        assertThat(folder.logs()).contains(named + " is set, but", "set DYNAMO_SECRET");
    }

    @Test
    void theLessonsHaveNoDataAndSoStayOpenOnThisMachine() {
        run("SECRET", "simulate", "--listen=127.0.0.1:" + dashboard);

        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> status(dashboard, "GET /simulate", Sent.NOTHING) == 200);
    }

    private String dataDir() {
        return "--data-dir=" + folder.path().resolve("data");
    }

    private RunningProgram run(String set, String... command) {
        Map<String, String> variables = new HashMap<>();
        for (String word : set.split(" ")) {
            switch (word) {
                case "SECRET" -> variables.put("DYNAMO_SECRET", word);
                case "OTHER" -> variables.put("DYNAMO_OTHER_SECRET", word);
                case "TOKEN" -> variables.put("DYNAMO_API_TOKEN", word);
                case "INSECURE" -> variables.put("DYNAMO_INSECURE", "true");
                default -> assertThat(word).isEmpty();
            }
        }
        variables.put(
                "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE",
                "health,info,metrics,prometheus,env,mappings");
        List<String> arguments = new ArrayList<>(List.of(command));
        if (!command[0].equals("simulate")) {
            arguments.add("--config=" + folder.path().resolve("nodes.json"));
        }
        programs.add(
                HostedProgram.start(
                        arguments, variables, folder.path().resolve(programs.size() + ".log")));
        return programs.getLast();
    }

    /** Returns the method and a path of each mapping, and of some paths that have no controller. */
    private Set<String> routes(int port) {
        Set<String> routes =
                new TreeSet<>(
                        List.of(
                                "GET /actuator/health/liveness",
                                "GET /actuator/health/readiness",
                                "GET /css/base.css",
                                "GET /unknown"));
        JsonNode mappings = JsonMapper.shared().readTree(get(port, "/actuator/mappings"));
        for (JsonNode mapping : mappings.findValues("requestMappingConditions")) {
            List<String> methods =
                    mapping.path("methods").valueStream().map(JsonNode::asString).toList();
            for (JsonNode pattern : mapping.path("patterns")) {
                String path = pattern.asString().replaceAll("\\{[^/]*}|\\*+", "x");
                for (String method :
                        methods.isEmpty() ? List.of("GET", "PUT", "POST", "DELETE") : methods) {
                    routes.add(method + " " + (path.isEmpty() ? "/" : path));
                }
            }
        }
        return routes;
    }

    /** Checks that each route refuses exactly the clients that {@code accepted} does not list. */
    private static void walk(int port, Set<String> routes, Function<String, String> accepted)
            throws IOException {
        List<String> wrong = new ArrayList<>();
        for (String route : routes) {
            String expected = accepted.apply(pathOf(route));
            for (Sent sent : expected.isEmpty() ? new Sent[] {Sent.NOTHING} : Sent.values()) {
                int status = status(port, route, sent);
                boolean admitted = expected.isEmpty() || expected.contains(sent.name());
                if (admitted == (status == 401)) {
                    wrong.add(route + " with " + sent + " gets " + status);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static String pathOf(String route) {
        return route.substring(route.indexOf(' ') + 1);
    }

    private String get(int port, String path) {
        return operator.send("GET", "http://127.0.0.1:" + port + path, null).body();
    }

    /** Reads only the status, because a stream of events has no end. */
    private static int status(int port, String route, Sent sent) throws IOException {
        String request =
                route
                        + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n"
                        + (sent == Sent.NOTHING ? "" : "Authorization: Bearer " + sent + "\r\n")
                        + "\r\n";
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] start = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
            return Integer.parseInt(new String(start, StandardCharsets.US_ASCII).substring(9));
        }
    }
}
