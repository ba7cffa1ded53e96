/**
 * The coordinator (Dynamo §4.5): carries out the reads and writes of clients with quorums of
 * replicas.
 *
 * <p>Begin with {@code Put} and {@code Get}, which {@code QuorumCoordinator} starts. Each of their
 * steps is a {@code ReadRound} or a {@code WriteRound}. {@code ReplicaSelector} chooses the nodes
 * of a round, and {@code RoundRunner} sends its messages. Then read {@code ReadRepairer}, and for
 * keys with siblings {@code SiblingPut} and {@code DotChains}.
 *
 * <p>{@code CompleteGet} is not from the paper. It continues a read on all members, for exports,
 * and is here because its {@code SweepRound} shares the internals of the other rounds.
 */
@NullMarked
package dev.minidynamo.store.coordinator;

import org.jspecify.annotations.NullMarked;
