/**
 * The coordinator: carries out the reads and writes of clients with quorums of replicas.
 *
 * <p>Begin with {@code Put} and {@code Get}, which {@code QuorumCoordinator} starts. Each of their
 * steps is a {@code ReadRound} or a {@code WriteRound}. {@code ReplicaSelector} chooses the nodes
 * of a round, and {@code RoundRunner} sends its messages. Then read {@code ReadRepairer}, and for
 * keys with siblings {@code SiblingPut} and {@code DotChains}.
 */
@NullMarked
package dev.minidynamo.store.coordinator;

import org.jspecify.annotations.NullMarked;
