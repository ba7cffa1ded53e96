package dev.minidynamo.dashboard;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Three stubs of nodes, on free ports. */
public final class FakeNodes implements AutoCloseable {

    private final List<FakeNode> nodes = new ArrayList<>();

    public FakeNodes() throws IOException {
        List<String> ids = List.of("n1", "n2", "n3");
        for (String id : ids) {
            nodes.add(new FakeNode(id, 0, ids));
        }
    }

    public List<FakeNode> all() {
        return nodes;
    }

    @Override
    public void close() {
        nodes.forEach(FakeNode::close);
    }
}
