package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Receives the events of a simulated cluster. The checks and the recorder of the lessons implement
 * it.
 */
public interface SimClusterListener {

    // ---- the plan, as a PlanRunner plays it

    default void booted() {}

    /** Called before a step is carried out. */
    default void performs(PlanStep step) {}

    /** Called after each task of the cluster's loop. */
    default void afterEvent() {}

    default void healed() {}

    // ---- clients

    /** Called when a client's request has reached its coordinator. */
    default void requested(PlanStep.Request request, Key key, boolean hasCondition) {}

    default void read(int requestId, ReadOutcome outcome) {}

    default void wrote(int requestId, WriteOutcome outcome) {}

    // ---- processes

    /** Called when a node has opened its files. It serves no requests yet. */
    default void opened(SimNode node, Node assembled) {}

    default void ready(SimNode node) {}

    default void notStarted(SimNode node, IOException failure) {}

    /** Called when a process is about to end itself, for the given reason. */
    default void givesUp(SimNode node, String why) {}

    /** Called at the time by which a node with a full disk must have started. */
    default void shouldBeReady(SimNode node) {}

    /**
     * Called when the targets of the node's hints have been back for a long time. The node must
     * have delivered all hints by now, although its disk is still full.
     */
    default void shouldHoldNoHints(SimNode node) {}

    /** Called when a node has lost its unsynced data. A call of {@link #ended} follows. */
    default void powerLost(SimNode node) {}

    default void ended(SimNode node) {}

    /** Called when a node is removed from the ring, together with its data. */
    default void removed(SimNode node) {}

    /** Called when a node has adopted a ring that no node had before. */
    default void newRing(int number) {}

    // ---- disks

    default void damaged(SimNode node) {}

    /** Called when a disk is destroyed or replaced, or when its reads begin to fail. */
    default void destroyed(SimNode node) {}

    /** Called after {@link #destroyed} if the new disk is a backup. */
    default void restored(SimNode node) {}

    /** Called when a write goes to the wrong place in its file but reports success. */
    default void misdirected(SimNode node) {}

    // ---- messages

    default void asked(SimNode from, SimNode to, Request request) {}

    /** Called when the node {@code by} is about to send {@code reply}. */
    default void answered(SimNode by, Request request, Reply reply) {}

    /**
     * Called for each message that is sent, and twice if the message is duplicated.
     *
     * @param reply the reply, or null if the message is the request
     * @param arrivesNanos the time of arrival, or {@link SimNetwork#LOST}
     */
    default void travels(
            SimNode from, SimNode to, Request request, @Nullable Reply reply, long arrivesNanos) {}
}
