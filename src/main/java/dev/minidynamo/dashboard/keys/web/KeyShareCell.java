package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.KeyCount;
import dev.minidynamo.dashboard.lag.FolderLag;
import dev.minidynamo.dashboard.live.NodeHead;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What one node has of a folder or of a key, as a cell of the list shows it.
 *
 * @param unowned whether the node neither owns nor has the key
 */
public record KeyShareCell(
        String node, int colour, boolean differs, boolean unowned, Content content) {

    /**
     * The words and the bar of a cell; a text that does not apply is empty.
     *
     * @param spoken what a screen reader says instead of a text that is only a symbol
     */
    public record Content(String text, String spoken, @Nullable Bar bar, String remark) {

        private static Content word(String text) {
            return new Content(text, "", null, "");
        }

        private static Content sign(String sign, String spoken) {
            return new Content(sign, spoken, null, "");
        }
    }

    /**
     * The bar of a cell. {@code percent} is empty if the bar is full, or if the bar shows what a
     * stopped node has missed.
     */
    public record Bar(long current, long owned, String percent) {}

    static List<KeyShareCell> all(List<NodeHead> nodes, KeyCount count, boolean folder) {
        return nodes.stream().map(node -> of(node, count, folder)).toList();
    }

    private static KeyShareCell of(NodeHead node, KeyCount count, boolean folder) {
        // A node that has stopped since it counted may have missed any write.
        FolderLag share = node.stale() ? null : count.shares().get(node.id());
        int colour = node.place().colour();
        if (share == null) {
            FolderLag.Missed missed = count.missed().get(node.id());
            return new KeyShareCell(
                    node.id(), colour, missed != null, false, uncounted(missed, folder));
        }
        boolean unowned = !folder && !share.pending() && share.keys() + share.owned() == 0;
        Content content = folder ? ofFolder(share) : ofKey(share);
        return new KeyShareCell(node.id(), colour, share.differs(), unowned, content);
    }

    private static Content uncounted(FolderLag.@Nullable Missed missed, boolean folder) {
        if (missed == null) {
            return Content.sign(DisplayFormat.NONE, "not known");
        }
        if (!folder) {
            return Content.word("missed");
        }
        return new Content(
                DisplayFormat.NONE,
                "",
                new Bar(missed.owned() - missed.keys(), missed.owned(), ""),
                DisplayFormat.number(missed.keys()) + " missed");
    }

    private static Content ofFolder(FolderLag share) {
        Bar bar = share.hasBar() ? new Bar(share.current(), share.owned(), share.percent()) : null;
        String keys = DisplayFormat.number(share.keys() - share.oldKeys());
        return new Content(keys, "", bar, remark(share));
    }

    private static Content ofKey(FolderLag share) {
        if (share.pending()) {
            return Content.sign("…", "a write is under way");
        }
        if (share.keys() == 0) {
            return Content.word(share.owned() == 0 ? "" : "missing");
        }
        return Content.word(share.old() ? "old" : "✓");
    }

    /** Says how the node differs from the others; empty if it does not. */
    public static String remark(FolderLag lag) {
        long lacking = lag.owned() - lag.current();
        if (lacking > 0) {
            return DisplayFormat.number(lacking)
                    + (lag.oldKeys() == 0
                            ? " missing"
                            : lacking > lag.oldKeys() ? " to get" : " old");
        }
        if (lag.old()) {
            return "some are old";
        }
        if (lag.disputed()) {
            return "copies differ";
        }
        if (lag.foreign() > 0) {
            return DisplayFormat.number(lag.foreign()) + " to move";
        }
        return lacking == 0 ? "" : DisplayFormat.number(-lacking) + " only here";
    }
}
