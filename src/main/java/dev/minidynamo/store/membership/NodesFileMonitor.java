package dev.minidynamo.store.membership;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.NodesFileDifference.Holdouts;
import dev.minidynamo.store.membership.NodesFileDifference.Source;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Compares this node's {@code nodes.json} with the ring once a second, and reports a difference
 * that lasts. Most differences end by themselves: after a correct edit, the file differs from the
 * ring until all members have started.
 */
public final class NodesFileMonitor {

    /**
     * The number of seconds for which a difference must last before it is reported. In this time, a
     * node that has started with an outdated ring learns the newest one.
     */
    private static final int SHORT_TICKS = 3;

    /**
     * Like {@link #SHORT_TICKS}, for a file that asks for a change of the ring. Such a change waits
     * for the restarts of the members, so this is longer than the restart of a member takes.
     */
    private static final int LONG_TICKS = 15;

    /**
     * The timeout of the request that asks a member for its file. It is short, because a member
     * answers from memory.
     */
    private static final long TIMEOUT_MILLIS = 900;

    /** A text that is reported once it has stayed the same for some ticks. */
    private static final class LastingText {

        final List<Consumer<String>> listeners = new ArrayList<>();
        private String reported = "";
        private String latest = "";
        private int ticks;

        void tick(String text, int patienceTicks) {
            ticks = text.equals(latest) ? ticks + 1 : 0;
            latest = text;
            if (!text.equals(reported) && (text.isEmpty() || ticks >= patienceTicks)) {
                reported = text;
                listeners.forEach(listener -> listener.accept(text));
            }
        }
    }

    private final NodeId self;
    private final Ring ring;
    private final Transport transport;
    private final NodesFileRingChange nodesFile;
    private final Source source;
    private final BooleanSupplier isRefused;
    private final LastingText lastingDifference = new LastingText();
    private final LastingText lastingUnlistedMembers = new LastingText();

    /** For how many ticks the file has been asking for a change of the ring. */
    private int pendingTicks;

    /** The members for which that change waits; null until they have been asked. */
    private @Nullable Holdouts holdouts;

    NodesFileMonitor(
            NodeContext nodeContext,
            NodesFileRingChange nodesFile,
            Source source,
            BooleanSupplier isRefused) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.transport = nodeContext.transport();
        this.nodesFile = nodesFile;
        this.source = source;
        this.isRefused = isRefused;
    }

    /**
     * Returns sentences if the file differs from the ring and is not refused; otherwise an empty
     * text.
     */
    public String difference() {
        return isRefused.getAsBoolean()
                ? ""
                : NodesFileDifference.describe(nodesFile, source, ring.members(), holdouts);
    }

    /**
     * Returns a sentence about the members that the file lacks, or an empty text. These are normal
     * after a join, and so no part of {@link #difference}. Any thread may call this method.
     */
    public String unlistedMembers() {
        return NodesFileDifference.unlistedMembers(nodesFile.file(), source, ring.members());
    }

    /**
     * Calls {@code listener} with a {@link #difference} that lasts, and with "" once it is over.
     */
    public void onLastingDifference(Consumer<String> listener) {
        lastingDifference.listeners.add(listener);
    }

    /** Calls {@code listener} whenever there are other {@link #unlistedMembers}. */
    public void onUnlistedMembers(Consumer<String> listener) {
        lastingUnlistedMembers.listeners.add(text -> {
            if (!text.isEmpty()) {
                listener.accept(text);
            }
        });
    }

    void tick() {
        if (isRefused.getAsBoolean()) {
            return; // The refusal is a problem of the node, and is reported as such.
        }
        Membership current = ring.members();
        boolean isPending = source != Source.MEMBERS && nodesFile.next(current) != null;
        pendingTicks = isPending ? pendingTicks + 1 : 0;
        if (pendingTicks <= SHORT_TICKS) {
            holdouts = null;
        } else if (current.contains(self)) {
            askForFiles(current);
        }
        lastingDifference.tick(difference(), isPending ? LONG_TICKS : SHORT_TICKS);
        lastingUnlistedMembers.tick(unlistedMembers(), SHORT_TICKS);
    }

    private void askForFiles(Membership current) {
        Request prepare = new Request.PrepareChange();
        transport.sendAll(
                nodesFile.listed(current),
                _ -> prepare,
                Priority.CLIENT,
                TIMEOUT_MILLIS,
                replies -> holdouts = holdoutsIn(replies, current));
    }

    private Holdouts holdoutsIn(Map<NodeId, Reply> replies, Membership current) {
        List<NodeId> withOtherFile = new ArrayList<>();
        List<NodeId> silent = new ArrayList<>();
        for (NodeId member : nodesFile.listed(current)) {
            if (member.equals(self)) {
                continue;
            }
            if (!(replies.get(member) instanceof Reply.Prepared prepared)) {
                silent.add(member);
            } else if (!nodesFile.agreesWith(prepared.ofFile(), current)) {
                withOtherFile.add(member);
            }
        }
        return new Holdouts(withOtherFile, silent);
    }
}
