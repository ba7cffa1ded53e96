package dev.minidynamo.simulation.story;

import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Transport;

import java.util.function.UnaryOperator;

/** What happens to a request of one node to another; see {@link Story#decideFates}. */
public interface RequestFate {

    RequestFate SENT = NodeEnvironment::remote;

    RequestFate LOST =
            sender ->
                    (_, _, _, timeout, onReply) ->
                            sender.scheduler()
                                    .after(
                                            timeout,
                                            () ->
                                                    onReply.accept(
                                                            new Reply.Failed(
                                                                    Reply.Failure.TIMEOUT, "")));

    /**
     * Delays a request before it is sent. As in the queue to a real peer, the request gets its
     * header only when it leaves.
     */
    static RequestFate queuedFor(long millis) {
        return sender ->
                (to, request, priority, timeout, onReply) ->
                        sender.scheduler()
                                .after(
                                        millis,
                                        () ->
                                                sender.remote()
                                                        .send(
                                                                to, request, priority, timeout,
                                                                onReply));
    }

    /** The request is carried out, but its sender gets another reply. */
    static RequestFate answeredWith(UnaryOperator<Reply> change) {
        return sender ->
                (to, request, priority, timeout, onReply) ->
                        sender.remote()
                                .send(
                                        to,
                                        request,
                                        priority,
                                        timeout,
                                        reply -> onReply.accept(change.apply(reply)));
    }

    Transport transport(NodeEnvironment sender);
}
