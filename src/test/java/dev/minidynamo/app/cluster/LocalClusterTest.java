package dev.minidynamo.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.app.setup.NodeArguments;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.DefaultCluster;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The addresses and flags of nodes that are added or restarted while the cluster runs. */
class LocalClusterTest {

    private static final ClusterConfig FILE = cluster(1, 2, 3, 4, 5);

    /** The members after n2 and n5 have left. */
    private static final ClusterConfig MEMBERS = cluster(1, 3, 4);

    private static ClusterConfig cluster(int... numbers) {
        return new ClusterConfig(
                "demo",
                IntStream.of(numbers)
                        .mapToObj(i ->
                                new ClusterConfig.Member(
                                        new NodeId("n" + i), "127.0.0.1:" + (21_300 + i), "", null))
                        .toList(),
                1,
                1,
                1,
                1);
    }

    @Test
    void aListedNameGetsItsListedAddress() {
        assertThat(LocalCluster.addressFor(new NodeId("n2"), MEMBERS, FILE))
                .hasToString("127.0.0.1:21302");
    }

    @Test
    void anotherNameGetsAPortThatNeitherTheRingNorTheFileHas() {
        NodeId name = new NodeId("extra");
        assertThat(LocalCluster.addressFor(name, MEMBERS, FILE).port()).isGreaterThan(21_305);
        assertThat(LocalCluster.addressFor(name, cluster(1, 7), FILE).port()).isGreaterThan(21_307);
    }

    private static LocalCluster withFile(Path folder, String... properties) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("nodes.json"), new DefaultCluster(2, 21_300).json());
        MockEnvironment environment =
                new MockEnvironment()
                        .withProperty("dynamo.config", file.toString())
                        .withProperty("dynamo.data-dir", folder.resolve("data").toString());
        for (int i = 0; i < properties.length; i += 2) {
            environment.setProperty(properties[i], properties[i + 1]);
        }
        Settings settings = SettingsBinder.bind(environment, Settings.class);
        CommandLineFlags flags = new CommandLineFlags(Map.of(), List.of());
        return new LocalCluster(new NodeArguments(flags, settings), settings, environment);
    }

    @Test
    void aNodeRestartsAtItsNewAddressOrAsBeforeIfTheFileIsInvalid(@TempDir Path folder)
            throws IOException {
        LocalCluster local = withFile(folder);
        NodeLaunchSpec before = new NodeLaunchSpec(new NodeId("n2"), "127.0.0.1:21302", List.of());

        Files.writeString(folder.resolve("nodes.json"), new DefaultCluster(2, 21_400).json());
        assertThat(local.planRestart(before).address()).isEqualTo("127.0.0.1:21402");
        assertThat(local.planRestart(before).arguments()).contains("--listen=127.0.0.1:21402");

        Files.writeString(folder.resolve("nodes.json"), "{");
        assertThat(local.planRestart(before)).isEqualTo(before);
    }

    @Test
    void theNodesDoNotInheritJoin(@TempDir Path folder) throws IOException {
        LocalCluster local = withFile(folder, "dynamo.join", "127.0.0.1:21301");
        NodeLaunchSpec before = new NodeLaunchSpec(new NodeId("n2"), "127.0.0.1:21302", List.of());

        local.requireJoinNamesMembers(local.readFacts(), local.planNextStart());

        assertThat(local.planRestart(before).arguments())
                .contains("--local-nodes=n1,n2", "--dynamo.join=")
                .noneMatch(argument -> argument.startsWith("--join"));
    }

    @Test
    void theNodesTrustAMemberElsewhereThatJoinNames(@TempDir Path folder) throws IOException {
        LocalCluster local = withFile(folder, "dynamo.join", "127.0.0.1:21304");
        ClusterConfig file = cluster(1, 2);
        Membership saved = new Membership(2, cluster(1, 2, 3, 4), null, false);
        StartFacts facts =
                new StartFacts(
                        "nodes.json",
                        file,
                        false,
                        null,
                        null,
                        saved,
                        folder,
                        Set.copyOf(file.ids()));

        assertThat(local.clusterFlags(new NodeId("n1"), facts, local.decide(facts)))
                .contains("--local-nodes=n1,n2,n4");
    }

    @Test
    void aSettingThatOverridesTheFileIsNoticed(@TempDir Path folder) throws IOException {
        assertThat(withFile(folder).readFacts().overridden()).isFalse();
        assertThat(withFile(folder, "dynamo.r", "1").readFacts().overridden()).isTrue();
    }
}
