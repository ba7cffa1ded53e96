package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.QuorumTable;

import org.jspecify.annotations.Nullable;

/** The table of the scenario "Compare quorums". The page Live and the big screen show it. */
public record QuorumTableFragment(@Nullable QuorumTable quorumTable) {

    /** Without a table, the fragment is hidden. */
    public static Fragment of(@Nullable QuorumTable table) {
        return new Fragment("parts/quorum-table", "quorum-table", new QuorumTableFragment(table));
    }
}
