package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;

/** Decides whether a sloppy read or list has to distrust the answers of full owners (P9). */
public final class FullOwnerRule {

    private FullOwnerRule() {}

    /**
     * Whether {@code r} owners can all lack an acknowledged write because some of them are full.
     *
     * <p>They cannot if every member is an owner and R+W&gt;N. Example: of three nodes, n2 is full.
     * No fallback can acknowledge a write, so n1 and n3 both hold it, and any two answers have it.
     */
    public static boolean mayHideWrite(Membership members, int r) {
        ClusterConfig config = members.config();
        boolean hasFallbacks = config.ids().size() > config.n();
        return hasFallbacks || r + config.w() <= config.n();
    }
}
