package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * Which source wins for a setting, and what a node inherits. A dashboard gets different values from
 * all sources at once, and starts a node.
 */
class SettingPrecedenceIT {

    @TempDir private static Path home;
    @TempDir private static Path image;

    private static RealCluster cluster;

    @BeforeAll
    static void startWithAllSources() throws IOException {
        Files.writeString(image.resolve("compose.json"), "compose");
        Files.writeString(image.resolve("nodes.json"), "replaced");
        Files.writeString(
                home.resolve("own.yaml"),
                """
                dynamo.vnodes: 32
                dynamo.config: unused.json
                dynamo.start-cache: false
                server.port: 4
                info.build.name: Shop
                info.cluster: ${dynamo.cluster}
                logging.file.name: ~/server.log
                spring.mvc.publish-request-handled-events: true
                management.endpoints.web.exposure.include: health, info, env
                management.endpoint.env.show-values: always
                """);
        cluster =
                RealCluster.of(1)
                        .flags(
                                "--spring.config.location=~/own.yaml",
                                "--dynamo.vnodes=8",
                                "--server.port=1",
                                "--sync=os",
                                "--heap=128m",
                                "--zone=a",
                                "--server.http2.enabled=true",
                                "--spring.mvc.dispatch-options-request=true",
                                "--management.endpoint.health.group.readiness.include=quorum")
                        .jvmFlags("-Duser.home=" + home, "-Ddynamo.vnodes=16", "-Dserver.port=2")
                        .environment("DYNAMO_VNODES", "24")
                        .environment("SERVER_PORT", "3")
                        .environment("MANAGEMENT_SERVER_PORT", "tcp://127.0.0.1:5")
                        .environment("MINI_DYNAMO_IMAGE", image.toString())
                        .startWithDashboard();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /**
     * Each row lists a property's values from all sources, for the dashboard and for the node. The
     * values are in order of precedence, so the first one wins.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # a flag, a system property, a variable, the user's file, and nodes.json
                    dynamo.vnodes | 8 16 24 32 64 | 8 16 24 32 64
                    # the user's file, and the defaults of the jar, of the image, or of a node
                    info.build.name | Shop Mini Dynamo | Shop Mini Dynamo
                    dynamo.config | CONFIG unused.json IMAGE | CONFIG unused.json IMAGE
                    spring.mvc.publish-request-handled-events | true | true false
                    # --listen wins, and a node inherits neither the flag nor the system property
                    server.port | PORT 1 2 3 4 | PORT 3 4
                    # a flag that nodes inherit, and one that they do not inherit
                    dynamo.sync | os | os
                    dynamo.heap | 128m | ''
                    # ignored properties
                    server.http2.enabled | '' | ''
                    management.server.port | '' | ''
                    spring.mvc.dispatch-options-request | true | ''
                    # a node inherits the group as it was given, not as the dashboard completed it
                    management.endpoint.health.group.readiness.include | quorum,readinessState quorum | quorum,livenessState quorum
                    """)
    void theSourcesKeepTheirOrder(String property, String inDashboard, String inNode) {
        assertThat(values(cluster.dashboardUrl(), property)).as("dashboard").isEqualTo(inDashboard);
        assertThat(values(cluster.url("n1"), property)).as("node").isEqualTo(inNode);
    }

    @Test
    void theRingHasTheValueThatWins() {
        assertThat(cluster.json("n1", "/admin/ring").findValue("vnodes").asInt()).isEqualTo(8);
    }

    @Test
    void theUsersFileMayReferToAFieldOfNodesJson() {
        assertThat(cluster.json("n1", "/actuator/info").path("cluster").asString())
                .isEqualTo("test");
    }

    @Test
    void aTildeInTheUsersFileIsExpandedBeforeTheLogIsOpened() {
        assertThat(home.resolve("server.log")).content().contains("--zone is ignored");
    }

    @Test
    void onlyTheDashboardWarnsOfSettingsThatBothProcessesHave() {
        assertThat(cluster.log("agent"))
                .containsOnlyOnce("--zone is ignored")
                .containsOnlyOnce("server.http2.enabled is ignored")
                .containsOnlyOnce("MANAGEMENT_SERVER_PORT is ")
                .doesNotContain("spring.mvc.dispatch-options-request");
    }

    /**
     * Returns a property's values in all sources. The port and the paths in them are replaced by
     * PORT, CONFIG and IMAGE.
     */
    private static String values(String url, String property) {
        HttpResponse<String> response =
                cluster.send("GET", url + "/actuator/env/" + property, null);
        if (response.statusCode() == 404) {
            return "";
        }
        return JsonMapper.shared()
                .readTree(response.body())
                .required("propertySources")
                .valueStream()
                .filter(source -> source.hasNonNull("property"))
                .map(source -> source.at("/property/value").asString())
                .collect(Collectors.joining(" "))
                .replace(cluster.folder().resolve("nodes.json").toString(), "CONFIG")
                .replace(image.resolve("nodes.json").toString(), "IMAGE")
                .replace(url.substring(url.lastIndexOf(':') + 1), "PORT");
    }
}
