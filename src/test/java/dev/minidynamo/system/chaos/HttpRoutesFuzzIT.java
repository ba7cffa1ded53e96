package dev.minidynamo.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Continues {@code HttpFuzzIT} on every route of a node, an agent and a dashboard. Bad input never
 * gets 500, and leaves no trace in the log. The routes are read from the controllers.
 */
class HttpRoutesFuzzIT {

    private static final int REQUESTS_PER_ROUTE = Integer.getInteger("dynamo.fuzz.rounds", 20);

    @TempDir static Path folder;

    private static final List<RunningProgram> processes = new ArrayList<>();
    private static int nodePort;
    private static int agentPort;
    private static int dashboardPort;

    private final BadRequests requests = new BadRequests(Long.getLong("dynamo.fuzz.seed", 42));

    private record Route(String method, String pattern, List<String> parameters) {}

    @BeforeAll
    static void start() throws IOException {
        List<Integer> ports = RealFolder.freePorts(3);
        nodePort = ports.get(0);
        agentPort = ports.get(1);
        dashboardPort = ports.get(2);
        Files.writeString(
                folder.resolve("nodes.json"),
                """
                {"nodes": [{"id": "n1", "addr": "127.0.0.1:%d", "agent": "127.0.0.1:%d"}],
                 "vnodes": 8, "n": 1, "r": 1, "w": 1}
                """
                        .formatted(nodePort, agentPort));
        run("agent", "--node=n1", "--fault-injection=true", "--data-dir=" + folder.resolve("data"));
        run("console", "--listen=127.0.0.1:" + dashboardPort);
        var state = new BadRequests.Request("GET", "/keys", "", "");
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> send(dashboardPort, state).contains("data-level=\"ok\""));
    }

    private static void run(String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--config=" + folder.resolve("nodes.json"));
        Path log = folder.resolve(command[0] + ".log");
        processes.add(HostedProgram.start(arguments, log));
    }

    @AfterAll
    static void stop() {
        processes.reversed().forEach(RunningProgram::terminate);
    }

    @Test
    void ofANode() throws Exception {
        List<Route> routes =
                routes(
                        List.of("server", "app.node"),
                        "/actuator/health/**",
                        "/actuator/metrics/**");
        assertThat(routes).hasSizeGreaterThan(30);
        assertThat(fuzz(nodePort, routes))
                .filteredOn(answer ->
                        answer.startsWith("HTTP/1.0 4") || answer.startsWith("HTTP/1.1 4"))
                .isNotEmpty()
                .noneMatch(error -> error.contains(BadRequests.LONG.substring(0, 201)));
        assertClean("agent.log"); // the agent prints what its node logs
    }

    @Test
    void ofAnAgent() throws Exception {
        fuzz(agentPort, routes(List.of("app.agent"), "/actuator/metrics/**"));
        assertClean("agent.log");
    }

    @Test
    void ofADashboard() throws Exception {
        List<Route> routes =
                routes(
                        List.of("dashboard", "teaching.web"),
                        "/actuator/metrics/**",
                        "/js/**",
                        "/css/main.css");
        assertThat(routes).hasSizeGreaterThan(30);
        fuzz(dashboardPort, routes);
        assertClean("console.log");
    }

    private static void assertClean(String log) throws IOException {
        assertThat(Files.readAllLines(folder.resolve(log)))
                .filteredOn(line -> line.matches("(?s).*(\tat |Exception|FORGED|%zz|z{201}).*"))
                .isEmpty();
        assertThat(processes).allMatch(RunningProgram::isAlive);
    }

    private List<String> fuzz(int port, List<Route> routes) throws IOException {
        List<String> answers = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (Route route : routes) {
            for (int i = 0; i < REQUESTS_PER_ROUTE; i++) {
                var request = requests.next(route.method(), route.pattern(), route.parameters());
                String answer = send(port, request);
                answers.add(answer);
                // 503 says that a node or a simulation is busy, or that a timeout was too short.
                if (!answer.matches("(?s)HTTP/1.[01] ([234]|503).*")) {
                    String status = answer.lines().findFirst().orElse("no answer");
                    failures.add(
                            status + " for " + request.toString().replace(BadRequests.LONG, "z…"));
                }
            }
        }
        assertThat(failures).isEmpty();
        return answers;
    }

    /** Returns the answer, or the beginning of a stream of events. */
    private static String send(int port, BadRequests.Request request) throws IOException {
        String message =
                "%s %s HTTP/1.1\r\nHost: localhost\r\nOrigin: http://localhost\r\nConnection: close\r\n%sContent-Length: %d\r\n\r\n%s"
                        .formatted(
                                request.method(),
                                request.target(),
                                request.headers(),
                                request.body().length(),
                                request.body());
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(message.getBytes(StandardCharsets.ISO_8859_1));
            InputStream in = socket.getInputStream();
            String status = new String(in.readNBytes(12), StandardCharsets.ISO_8859_1);
            boolean streams = status.endsWith("200") && request.target().matches("/events(\\?.*)?");
            return streams
                    ? status
                    : status + new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /**
     * Returns the routes of the controllers in these packages, and some that Spring Boot serves.
     */
    private static List<Route> routes(List<String> packages, String... others)
            throws ClassNotFoundException {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Controller.class));
        List<Route> routes = new ArrayList<>();
        List<BeanDefinition> beans = new ArrayList<>();
        packages.forEach(
                name -> beans.addAll(scanner.findCandidateComponents("dev.minidynamo." + name)));
        assertThat(beans).isNotEmpty();
        for (BeanDefinition bean : beans) {
            Class<?> controller = Class.forName(bean.getBeanClassName());
            RequestMapping shared =
                    AnnotatedElementUtils.findMergedAnnotation(controller, RequestMapping.class);
            for (Method method : controller.getDeclaredMethods()) {
                routes.addAll(routes(shared == null ? "" : shared.value()[0], method));
            }
        }
        Stream.concat(Stream.of(others), Stream.of("/**"))
                .forEach(path -> routes.add(new Route("GET", path, List.of())));
        routes.sort(Comparator.comparing(Route::toString));
        return routes;
    }

    private static List<Route> routes(String prefix, Method method) {
        var mapping = AnnotatedElementUtils.findMergedAnnotation(method, RequestMapping.class);
        if (mapping == null) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        for (Parameter parameter : method.getParameters()) {
            Class<?> type = parameter.getType();
            boolean isForm = type.getPackageName().startsWith("dev.minidynamo.dashboard");
            if (type.isRecord() && (isForm || parameter.isAnnotationPresent(RequestBody.class))) {
                Stream.of(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .forEach(names::add);
            } else if (parameter.isAnnotationPresent(RequestParam.class)
                    && !Map.class.isAssignableFrom(type)) {
                String given = parameter.getAnnotation(RequestParam.class).name();
                names.add(given.isEmpty() ? parameter.getName() : given);
            }
        }
        String path = prefix + (mapping.path().length == 0 ? "" : mapping.path()[0]);
        return Stream.of(mapping.method())
                .map(verb -> new Route(verb.name(), path, names))
                .toList();
    }
}
