package dev.minidynamo.dashboard.live;

import dev.minidynamo.client.QuorumChoice;

/**
 * The switch <i>Traffic</i>, and the counts of its last run.
 *
 * @param state decides the colour of the failures
 * @param failure the reason for the last failure, or an empty text
 */
public record TrafficView(
        boolean on,
        String succeeded,
        String failed,
        String state,
        String failure,
        QuorumChoice quorum) {

    static final TrafficView NEVER_ON =
            new TrafficView(false, "0", "0", "ok", "", QuorumChoice.DEFAULT);
}
