package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.ManualShell;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RunningProgram;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A whole cluster with mutual TLS, set up by the very commands and settings of deploy/README.md.
 */
class TlsIT {

    private static final String PASSWORD = "of-the-test";
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private static RealFolder folder;
    private static List<Integer> ports;
    private static RunningProgram cluster;
    private static HttpClient member;
    private static HttpClient stranger;

    @BeforeAll
    static void start() throws Exception {
        folder = RealFolder.create();
        Path tls = folder.path().resolve("tls");
        manualShell().withFile("deploy/tls.sh").paste(ManualCommands.block("sh tls"));
        folder.write(
                "application.yaml",
                ManualCommands.block("yaml tls")
                        .replace("file:tls/node", tls.toAbsolutePath() + "/node") // a plain path
                        .replace("file:tls", "file:" + tls.toAbsolutePath()));
        ports = RealFolder.freePorts(4);
        folder.write(
                "nodes.json",
                """
                {"nodes": [{"id": "n1", "addr": "localhost:%d"}, {"id": "n2", "addr": "127.0.0.1:%d"},
                           {"id": "n3", "addr": "localhost:%d"}], "vnodes": 16, "n": 3, "r": 2, "w": 2}
                """
                        .formatted(ports.toArray()));
        member = client(tls.resolve("client.p12"));
        stranger = client(null);
        cluster =
                HostedProgram.start(
                        List.of(
                                "--config=" + folder.path().resolve("nodes.json"),
                                "--data-dir=" + folder.path().resolve("data"),
                                "--listen=127.0.0.1:" + ports.get(3)),
                        environment(),
                        folder.path().resolve("cluster.log"));
        await().atMost(TIMEOUT).until(() -> folder.read("cluster.log").contains("Dashboard: "));
        awaitSettled();
        assertThat(put("n1", "first")).isEqualTo(204);
    }

    private static void awaitSettled() {
        SettledCheck check = new SettledCheck();
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    RingReport ring =
                            get(
                                    "https://localhost:" + ports.getFirst() + "/debug/ring",
                                    RingReport.class);
                    List<NodeReport> reports = new ArrayList<>();
                    for (RingReport.Node node : ring.nodes()) {
                        reports.add(
                                get(
                                        "https://" + node.member().address() + "/debug/status",
                                        NodeReport.class));
                    }
                    assertThat(check.missing(ring.members().config().ids(), reports)).isEmpty();
                    assertThat(
                                    send(stranger, "GET", dashboard() + "/events/state?page=live")
                                            .body())
                            .contains("%1$d of %1$d nodes up".formatted(reports.size()));
                });
    }

    private static <T> T get(String url, Class<T> type) throws IOException, InterruptedException {
        HttpResponse<String> answer = send(member, "GET", url);
        assertThat(answer.statusCode()).as(url).isEqualTo(200);
        return JsonMapping.MAPPER.readValue(answer.body(), type);
    }

    @AfterAll
    static void end() throws IOException {
        if (cluster != null) {
            cluster.terminate();
        }
        member.shutdownNow();
        stranger.shutdownNow();
        folder.remove();
    }

    private static String dashboard() {
        return "https://127.0.0.1:" + ports.get(3);
    }

    private static Map<String, String> environment() {
        Map<String, String> environment = new TreeMap<>();
        environment.put("DYNAMO_HOSTS", "kv.example.com");
        environment.put("TLS_PASSWORD", PASSWORD);
        environment.put(
                "SPRING_CONFIG_ADDITIONAL_LOCATION",
                "file:" + folder.path().resolve("application.yaml"));
        return environment;
    }

    @Test
    void allReplicasAcknowledgeOverMutualTls() throws Exception {
        assertThat(put("n1", "all?w=3")).isEqualTo(204);
        HttpResponse<String> read = send(member, "GET", url("n2", "/kv/all?r=3"));
        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(read.body()).isEqualTo("value");
    }

    @Test
    void aClientWithoutACertificateIsRefused() {
        for (String node : List.of("n1", "n2", "n3")) {
            assertThatThrownBy(() -> send(stranger, "GET", url(node, "/health")))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aClientWithACertificateOfItsOwnMakingIsRefused() throws Exception {
        shell(
                "keytool -genkeypair -alias key -dname CN=client -keyalg EC -keystore own.p12"
                        + " -storepass \"$TLS_PASSWORD\"");
        try (HttpClient forger = client(folder.path().resolve("own.p12"))) {
            assertThatThrownBy(() -> send(forger, "GET", url("n1", "/health")))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void runningNodesAcceptAKeyThatTheScriptHasRenewed() throws Exception {
        shell(
                "mkdir later; cp -R tls later; cd later; sh '"
                        + Path.of("deploy/tls.sh").toAbsolutePath()
                        + "'");

        assertThat(folder.read("later/tls/client.pem")).isNotEqualTo(folder.read("tls/client.pem"));
        try (HttpClient renewed = client(folder.path().resolve("later/tls/client.p12"))) {
            assertThat(send(renewed, "GET", url("n1", "/health")).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void nothingIsServedInTheClear() {
        String plain = url("n1", "/kv/first").replace("https:", "http:");
        assertThatThrownBy(() -> send(member, "GET", plain)).isInstanceOf(IOException.class);
    }

    @Test
    void aNodeThatIsRestartedFromTheDashboardIsSeenToBeUpAgain() throws Exception {
        String dashboard = dashboard();
        HttpResponse<String> restarted =
                send(
                        stranger,
                        "POST",
                        dashboard + "/control/nodes/n3/restart",
                        "Origin",
                        dashboard);
        assertThat(restarted.statusCode()).isLessThan(400);
        awaitSettled();
        assertThat(put("n3", "back?w=3")).isEqualTo(204);
        await().atMost(TIMEOUT).until(() -> timesUp("n3") == 2);
    }

    @Test
    void theCommandsOfAClientRun() throws Exception {
        assertThat(put("n1", "hello")).isEqualTo(204);
        manualShell()
                .withJar()
                .curlOption("fail")
                .paste(
                        ManualCommands.block("sh tls-client")
                                .replace("localhost:9001", "localhost:" + ports.getFirst()));
    }

    /**
     * Kubernetes probes a pod by its address, and a proxy passes on the name that a client used.
     */
    @Test
    void hostNamesThatTheCertificateLacksAreCheckedAsWithoutTls() throws Exception {
        for (String server : List.of(url("n1", ""), dashboard())) {
            assertThat(status("127.0.0.2", server + "/actuator/health/liveness")).isEqualTo("200");
            assertThat(status("kv.example.com", server + "/kv/first")).isEqualTo("200");
            assertThat(status("other.example.com", server + "/kv/first")).isEqualTo("403");
        }
    }

    /** Uses curl, because Java's client does not let its caller choose the header Host. */
    private static String status(String host, String url) throws Exception {
        shell(
                "curl -sS --cacert tls/authority.pem --cert tls/client.p12:$TLS_PASSWORD"
                        + " --cert-type P12 -o /dev/null -w '%{http_code}' -H 'Host: "
                        + host
                        + "' "
                        + url
                        + " >status");
        return folder.read("status");
    }

    @Test
    void aNodeJoinsOverMutualTls() throws Exception {
        HttpResponse<String> added =
                send(stranger, "POST", dashboard() + "/control/nodes", "Origin", dashboard());
        assertThat(added.statusCode()).as(added.body()).isLessThan(400);
        awaitSettled();
        assertThat(send(member, "GET", url("n1", "/admin/ring")).body()).contains("\"id\":\"n4\"");
    }

    /** How often the agent, which asks the node's health over TLS, has seen it come up. */
    private static long timesUp(String node) {
        return folder.read("cluster.log")
                .lines()
                .filter(line -> line.contains(node) && line.contains(" is up after "))
                .count();
    }

    private static int put(String node, String keyAndQuery)
            throws IOException, InterruptedException {
        return send(member, "PUT", url(node, "/kv/" + keyAndQuery)).statusCode();
    }

    private static String url(String node, String path) {
        return "https://localhost:" + ports.get(node.charAt(1) - '1') + path;
    }

    private static HttpResponse<String> send(
            HttpClient client, String method, String url, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.BodyPublisher body =
                method.equals("GET")
                        ? HttpRequest.BodyPublishers.noBody()
                        : HttpRequest.BodyPublishers.ofString("value");
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT).method(method, body);
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static ManualShell manualShell() {
        return new ManualShell(folder.path()).variable("TLS_PASSWORD", PASSWORD);
    }

    private static void shell(String script) throws Exception {
        ManualCommands.type(folder.path(), "export TLS_PASSWORD=" + PASSWORD + "\n" + script);
    }

    /** A client that trusts the authority, with a certificate or without. */
    private static HttpClient client(@Nullable Path key)
            throws GeneralSecurityException, IOException {
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store(folder.path().resolve("tls/trust.p12")));
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(key == null ? null : store(key), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(context)
                .build();
    }

    private static KeyStore store(Path file) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, PASSWORD.toCharArray());
        }
        return store;
    }
}
