package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.KeyCount;
import dev.minidynamo.dashboard.keys.KeyListing;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.live.NodeHead;
import dev.minidynamo.store.model.Cell;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A folder or a key, as the list shows it.
 *
 * @param open whether this key is open beside the list
 * @param expiry empty if the key does not expire
 */
public record KeyListRow(
        KeyListing.Row listed,
        KeysAddress link,
        boolean open,
        String expiry,
        String keys,
        String size,
        String written,
        List<KeyShareCell> cells) {

    /** Longer names are shortened in the middle, so that a row takes only a few lines. */
    private static final int MAX_NAME_CHARACTERS = 48;

    private static final int MAX_PARENT_CHARACTERS = 24;

    static KeyListRow of(
            KeyListing.Row row, KeysAddress address, List<NodeHead> nodes, long nowMillis) {
        KeyCount count = row.count();
        return new KeyListRow(
                row,
                row.folder() ? address.list(row.key()) : address.open(row.key()),
                !row.folder() && row.key().equals(address.key()),
                expiry(row.expiresAtMillis(), nowMillis),
                count.about() + DisplayFormat.number(count.tally().keys()),
                (row.folder() ? count.aboutSize() : "")
                        + DisplayFormat.bytes(count.tally().bytes()),
                DisplayFormat.ago(count.tally().newestMillis(), nowMillis),
                KeyShareCell.all(nodes, count, row.folder()));
    }

    public String parent() {
        return DisplayFormat.shortened(listed.parent(), MAX_PARENT_CHARACTERS);
    }

    public String name() {
        return DisplayFormat.shortened(listed.name(), MAX_NAME_CHARACTERS);
    }

    /** Returns the whole key if the row shortens it, and otherwise null. */
    public @Nullable String title() {
        String whole = listed.parent() + listed.name();
        return whole.equals(parent() + name()) ? null : whole;
    }

    private static String expiry(long atMillis, long nowMillis) {
        if (atMillis == Cell.NEVER) {
            return "";
        }
        return atMillis > nowMillis
                ? "expires in " + DisplayFormat.duration(atMillis - nowMillis)
                : "expired";
    }
}
