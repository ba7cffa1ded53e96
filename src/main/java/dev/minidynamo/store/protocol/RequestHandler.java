package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.NodeId;

import java.util.function.Consumer;

/** The receiving end of {@link Transport}. */
public interface RequestHandler {

    /**
     * Handles one request. Called on the event loop; must not block or throw.
     *
     * @param onReply called exactly once, on the event loop, possibly from within this call
     */
    void handle(NodeId from, Request request, Consumer<Reply> onReply);
}
