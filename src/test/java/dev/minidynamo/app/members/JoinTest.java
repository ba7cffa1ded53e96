package dev.minidynamo.app.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.config.DefaultCluster;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tests the reasons for which a node with {@code --join} refuses to start. */
@Tag("slow")
class JoinTest extends CommandLineFixture {

    private static final String RING =
            """
            {"cluster":"demo","n":1,"r":1,"w":1,"vnodes":8,"nodes":[
              {"id":"n1","addr":"127.0.0.1:9001","zone":"","agent":null,"answers":true},
              {"id":"n2","addr":"127.0.0.1:9002","zone":"","agent":null,"answers":false}]}
            """;

    private int join(String id, String members, String... more) {
        List<String> all = new ArrayList<>(List.of(more));
        all.addAll(List.of("--id=" + id, "--join=" + members, "--data-dir=" + folder + "/data"));
        return run(all.toArray(String[]::new));
    }

    @Test
    void aJoinFailsIfNoSeedAnswers() {
        assertThat(join("n4", "127.0.0.1:1,127.0.0.1:2")).isEqualTo(1);
        assertOneSentence(
                "no cluster to join was found: no answer from 127.0.0.1:1 (connection refused), no"
                        + " answer from 127.0.0.1:2 (connection refused).");
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "200,'MEMBER is not a node'",
        "404,'MEMBER is not a node'",
        "401,MEMBER requires the secret (DYNAMO_SECRET)"
    })
    void aJoinFailsIfTheSeedReturnsNoRing(int status, String reason) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> status)) {
            String member = stub.uri().getAuthority();
            assertThat(join("n4", member)).isEqualTo(1);
            assertOneSentence(
                    "no cluster to join was found: " + reason.replace("MEMBER", member) + ".");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "n1|127.0.0.1:9001|id is \"n1\"; it must be a new name, because the node at"
                        + " 127.0.0.1:9001 already has this one.",
                "n2|127.0.0.1:9004|id is \"n2\"; it must be a new name, because the node at"
                        + " 127.0.0.1:9002 already has this one.",
                "n4|0.0.0.0:9004|listen is \"0.0.0.0:9004\"; it must be an address at which the"
                        + " other nodes can reach this one, such as 127.0.0.1:9004.",
            })
    void anInvalidNameOrAddressIsRefused(String id, String listen, String sentence)
            throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200)) {
            stub.answerWith(RING);
            assertThat(join(id, stub.uri().getAuthority(), "--listen=" + listen)).isEqualTo(2);
            assertOneSentence(sentence);
        }
    }

    /**
     * The error about the taken port shows that the node has found its cluster, because the port is
     * checked afterwards.
     */
    @Test
    void aNodeInTheFileStartsTheClusterIfNoSeedAnswers() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            String own = "127.0.0.1:" + taken.getLocalPort();
            assertThat(join("n1", "127.0.0.1:1", cluster(own))).isEqualTo(1);
            assertThat(err.toString()).startsWith("mini-dynamo: node n1 cannot listen on " + own);
        }
        err.getBuffer().setLength(0);
        assertThat(join("n4", "127.0.0.1:1", cluster("127.0.0.1:9001"))).isEqualTo(1);
        assertThat(err.toString()).startsWith("mini-dynamo: no cluster to join was found");
    }

    @Test
    void aNodeMayListenElsewhereThanItIsReached() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200);
                ServerSocket taken = new ServerSocket(0)) {
            stub.answerWith(RING);
            String all = "--listen=127.0.0.1:" + taken.getLocalPort();
            String members = stub.uri().getAuthority();
            assertThat(join("n2", members, all, "--addr=127.0.0.1:9002")).isEqualTo(1);
            assertThat(err.toString()).startsWith("mini-dynamo: node n2 cannot listen on ");
        }
    }

    /**
     * The first seed does not answer. The error about the taken port shows that the second seed was
     * asked.
     */
    @Test
    void oneMemberThatAnswersIsEnough() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200);
                ServerSocket taken = new ServerSocket(0)) {
            stub.answerWith(RING);
            String listen = "127.0.0.1:" + taken.getLocalPort();
            String members = "127.0.0.1:1, " + stub.uri().getAuthority();
            assertThat(join("n4", members, "--listen=" + listen)).isEqualTo(1);
            assertThat(err.toString())
                    .startsWith(
                            "mini-dynamo: node n4 cannot listen on "
                                    + listen
                                    + ": the port is in use by a program that");
        }
    }

    @Test
    void anAgentNeedsAnAddressOfItsOwn() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200)) {
            stub.answerWith(RING);
            String join = "--join=" + stub.uri().getAuthority();
            assertThat(run("agent", "--node=n4", join, "--data-dir=" + folder + "/data"))
                    .isEqualTo(2);
            assertOneSentence(
                    "--agent is missing for n4; it must be the address at which the agent listens,"
                            + " such as 127.0.0.1:7001.");
        }
    }

    @Test
    void theFlagTakesAddressesAndAWholeClusterJoinsNoOther() throws IOException {
        assertThat(run("--join=127.0.0.1:9002", cluster("127.0.0.1:9001"))).isEqualTo(2);
        assertOneSentence(
                "--join names 127.0.0.1:9002, which is no member of this cluster. To add a single"
                        + " node to another cluster, also give its name, such as --id=n4.");
        err.getBuffer().setLength(0);
        assertThat(join("n4", "there")).isEqualTo(2);
        assertThat(err.toString())
                .startsWith("mini-dynamo: join is \"there\"; it must be host:port");
        err.getBuffer().setLength(0);
        assertThat(join("n 4", "127.0.0.1:1")).isEqualTo(2);
        assertThat(err.toString()).contains("n 4").hasLineCount(1);
        assertThat(Files.exists(folder.resolve("data"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:9002,true",
        "localhost:9001,true",
        "127.0.0.1:8091,false",
        "192.0.2.1:9001,false"
    })
    void theDefaultClusterBeginsOnlyIfTheFlagNamesOneOfItsNodes(String seed, boolean begins)
            throws IOException {
        Path file =
                Files.writeString(folder.resolve("nodes.json"), new DefaultCluster(3, null).json());
        ClusterConfig usual = NodesFile.read(file.toString(), new MockEnvironment());

        assertThat(StartupMembership.hasLocalPortOf(usual, List.of(HostPort.parse(seed))))
                .isEqualTo(begins);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:9004,127.0.0.1:9004",
        "127.0.0.1:9014,127.0.0.1:9014",
        ",127.0.0.1:9014"
    })
    void aReplacedMachineDoesNotTakeTheAddressOfTheNewOne(String given, String own) {
        NodeId n4 = new NodeId("n4");
        Membership saved = Membership.of(onlyMember(n4, "127.0.0.1:9004"));

        ClusterConfig cluster =
                StartupMembership.keepingOwnAddress(
                        n4,
                        saved,
                        onlyMember(n4, "127.0.0.1:9014"),
                        given == null ? null : HostPort.parse(given));

        assertThat(cluster.member(n4).address()).isEqualTo(own);
    }

    private static ClusterConfig onlyMember(NodeId id, String address) {
        return new ClusterConfig(
                "demo", List.of(new ClusterConfig.Member(id, address, "", null)), 8, 1, 1, 1);
    }
}
