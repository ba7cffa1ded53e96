package dev.minidynamo.dashboard.bigscreen;

import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.NodeHead;
import dev.minidynamo.store.model.ClusterConfig;

import java.util.List;

/**
 * A node's card on the big screen, with its condition and its buttons.
 *
 * @param number the digit key that selects this card
 * @param usual whether the card need not name the node's condition. This is the case if the node is
 *     up, or if it is cut off by a split that the screen already shows
 */
public record ScreenNode(
        BigScreen.NodeCard card, NodeHead head, int number, boolean usual, List<Button> buttons) {

    /**
     * A button; {@code action} is the last segment of its URL, and {@code style} is its CSS class.
     */
    public record Button(String action, String label, String style, boolean enabled) {}

    static List<List<ScreenNode>> sides(
            BigScreen screen, ClusterView cluster, ClusterConfig atStart) {
        return screen.columns(atStart).stream()
                .map(side -> side.stream().map(card -> of(card, cluster, screen.split())).toList())
                .toList();
    }

    private static ScreenNode of(BigScreen.NodeCard card, ClusterView cluster, boolean split) {
        NodeHead head = cluster.head(card.node());
        boolean usual = head.word().equals("up") || (split && head.word().equals("cut off"));
        NodeHead.Controls can = head.controls();
        Button main =
                switch (head.condition()) {
                    case "down", "unknown" ->
                            new Button("restart", "Restart", "primary", can.restart());
                    case "paused" -> new Button("resume", "Resume", "primary", can.resume());
                    default -> new Button("kill", "Kill", "kill", can.kill());
                };
        Button pause = new Button("pause", "Pause", "pause", can.pause());
        return new ScreenNode(
                card,
                head,
                cluster.heads().indexOf(head) + 1,
                usual,
                usual ? List.of(pause, main) : List.of(main));
    }

    /** Whether the card shows a copy or a hint that only the disk of a dead node has. */
    public boolean onDiskOnly() {
        return head.condition().equals("down")
                && card.copies().stream()
                        .anyMatch(
                                copy -> !copy.cell().values().isEmpty() || !copy.hints().isEmpty());
    }
}
