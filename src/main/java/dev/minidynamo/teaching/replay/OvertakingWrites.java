package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedClientResult;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Finds the responses that a later write has caused, so that a replay can tell the cause first.
 * Example: Bob's booking arrives just before Ann's, but Ann's node is quicker, and Bob gets 412.
 */
final class OvertakingWrites {

    private final Map<Key, NavigableSet<Long>> beginningsOfKeys = new HashMap<>();
    private final Map<Version, Long> beginningsOfVersions = new HashMap<>();

    /** Adds a write that may have taken effect. Its version is null if it is unknown. */
    void add(Key key, @Nullable Version version, long beganMicros) {
        beginningsOfKeys.computeIfAbsent(key, _ -> new TreeSet<>()).add(beganMicros);
        if (version != null) {
            beginningsOfVersions.merge(version, beganMicros, Math::min);
        }
    }

    /** Whether a write that began during a request may have caused its response. */
    boolean mayHaveCaused(
            RecordedClientResult response, Key key, long askedMicros, long toldMicros) {
        if (response.version() != null) {
            return beginningsOfVersions.getOrDefault(response.version(), askedMicros) > askedMicros;
        }
        // A 412 and a read of siblings name no version, so any write of the key can be their cause.
        boolean readsSiblings =
                !response.known() && response.words().kind().equals(MessageLabel.YES);
        if (!readsSiblings && !response.words().equals(MessageLabel.CONDITION_FAILED)) {
            return false;
        }
        Long next = beginningsOfKeys.getOrDefault(key, new TreeSet<>()).higher(askedMicros);
        return next != null && next < toldMicros;
    }
}
