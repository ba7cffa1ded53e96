package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.NodeId;

/**
 * The header of a batch of requests or replies.
 *
 * @param ringFingerprint identifies the sender's ring; the receiver refuses the batch if its own
 *     ring differs
 * @param timestamp the sender's hybrid logical time
 * @param wallMillis the majority's time as the sender estimates it. It shows the age of a message
 *     even if the clock of the sender or the receiver is wrong
 * @param mark how much data the sender has, or {@link RecordCountWatermark#NONE} while the sender's
 *     replica does not count in read quorums
 */
public record BatchHeader(
        NodeId sender,
        long ringFingerprint,
        long timestamp,
        long wallMillis,
        RecordCountWatermark mark) {}
