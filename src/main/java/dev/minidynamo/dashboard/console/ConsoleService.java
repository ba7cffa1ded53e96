package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.HintPage;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Server;
import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import org.springframework.stereotype.Service;
import org.springframework.util.StringUtils;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Sends the console's requests for keys to the nodes, and converts the answers for the page. */
@Service
public class ConsoleService {

    /**
     * The timeout for looking up a key's replicas or listing hints. It is short, because the page
     * waits for the result.
     */
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(3);

    private final ClusterPoller poller;
    private final NodeClient http;
    private final Settings settings;

    public ConsoleService(ClusterPoller poller, NodeClient http, Settings settings) {
        this.poller = poller;
        this.http = http;
        this.settings = settings;
    }

    /**
     * Returns the address at which users reach a node. The setting {@code dynamo.published} can
     * specify this address, as in {@code n1=localhost:9001,n2=…}. The default is the address that
     * other nodes use.
     */
    public String published(String node) {
        return settings.published().stream()
                .filter(entry -> entry.startsWith(node + "="))
                .map(entry -> entry.substring(node.length() + 1))
                .findFirst()
                .orElseGet(() -> address(node));
    }

    /** Whether the nodes know an address of this member. */
    public boolean hasAddress(String node) {
        return !ClusterConfig.Member.isPlaceholder(published(node));
    }

    /** Returns the URL at which users reach a node. */
    public String url(String node) {
        return http.url(published(node));
    }

    private ClusterConfig config() {
        return poller.snapshot().shown();
    }

    private String address(String node) {
        return config().member(new NodeId(node)).address();
    }

    public ConsoleResult run(ConsoleForm form) {
        try {
            Server node = new Server(form.node(), address(form.node()));
            KeyLine request = form.request();
            String curl = form.curl(url(form.node()), http.keyCredential());
            ExplainedRequest sent =
                    ExplainedRequest.send(http, node, request, form.query(), form.condition());
            return sent.status() == 0
                    ? ConsoleResult.refused(sent.why() + otherNodeThan(form.node()), curl)
                    : ConsoleResult.of(form, sent, curl, poller.snapshot());
        } catch (IllegalArgumentException e) {
            return ConsoleResult.refused(String.valueOf(e.getMessage()), "");
        } catch (ClientException invalid) {
            return ConsoleResult.refused(StringUtils.capitalize(invalid.sentence()), "");
        }
    }

    private String otherNodeThan(String node) {
        return poller.snapshot()
                .running()
                .map(NodeSnapshot::id)
                .filter(id -> !id.equals(node))
                .findFirst()
                .map(other -> " Try through " + other + ".")
                .orElse("");
    }

    /** Returns a page of the hints that {@code node} keeps for {@code target}. */
    public HintPage listHints(String node, String target, String cursor) throws IOException {
        NodeSnapshot keeper =
                poller.snapshot()
                        .node(node)
                        .filter(NodeSnapshot::answering)
                        .orElseThrow(() -> new IOException(node + " does not answer."));
        return http.at(keeper.server(), QUERY_TIMEOUT)
                .hints(target, cursor)
                .orThrow(IOException::new);
    }

    /** Stores sample keys through healthy nodes; returns the number of stored keys. */
    public int loadSamples(int count) {
        List<NodeSnapshot> nodes = poller.snapshot().nodesToAsk();
        return (int)
                IntStream.range(0, nodes.isEmpty() ? 0 : count)
                        .parallel()
                        .filter(i -> storeSample(i, nodes.get(i % nodes.size()).id()))
                        .count();
    }

    private boolean storeSample(int i, String node) {
        record Sample(String name, int square) {}
        ConsoleForm put =
                new ConsoleForm(
                        "put",
                        node,
                        EncodedKey.of(Key.utf8("sample:%03d".formatted(i))),
                        JsonMapping.MAPPER.writeValueAsString(new Sample("sample " + i, i * i)),
                        ConsoleValueFormat.JSON,
                        String.valueOf(config().r()),
                        String.valueOf(config().w()),
                        poller.snapshot().mode(),
                        /* context= */ "",
                        KeptMetadata.NONE,
                        /* valueRequired= */ false,
                        LastGet.NONE);
        return run(put).good();
    }
}
