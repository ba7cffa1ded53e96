package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.recording.RecordedNodeState.Hint;
import dev.minidynamo.teaching.recording.RecordedNodeState.PeerView;

import java.util.ArrayList;
import java.util.List;

/** Describes in sentences how the state of a node has changed. */
public record StateChangeText(List<String> nodes, List<Key> keys, RecordedVersionTable versions) {

    public List<String> between(int node, RecordedNodeState before, RecordedNodeState now) {
        List<String> sentences = new ArrayList<>();
        String name = nodes.get(node);
        if (!before.condition().equals(now.condition())) {
            sentences.add(name + " is " + now.condition());
        }
        if (before.clockMillis() != now.clockMillis()) {
            sentences.add("the clock of " + name + " is " + ahead(now.clockMillis()));
        }
        if (now.condition().equals("down") || now.condition().equals("absent")) {
            return sentences;
        }
        for (int key = 0; key < keys.size(); key++) {
            int held = now.copyOf(key);
            if (held != before.copyOf(key)) {
                sentences.add(name + " " + holds(keys.get(key), held));
            }
        }
        for (Hint hint : now.hints()) {
            if (!before.hints().contains(hint)) {
                sentences.add(name + " keeps " + describe(hint));
            }
        }
        for (Hint hint : before.hints()) {
            if (now.hints().stream()
                    .noneMatch(h -> h.target() == hint.target() && h.key() == hint.key())) {
                sentences.add(name + " no longer has " + describe(hint));
            }
        }
        addBeliefs(name, before.beliefs(), now.beliefs(), sentences);
        return sentences;
    }

    private String describe(Hint hint) {
        Key key = keys.get(hint.key());
        return "a hint for "
                + nodes.get(hint.target())
                + (key.isHidden() ? " with a " + HiddenCellText.role(key) : "");
    }

    private String holds(Key key, int version) {
        if (key.isHidden()) {
            return version < 0
                    ? "holds no " + HiddenCellText.role(key) + " for " + HiddenKey.clientKeyOf(key)
                    : "holds " + HiddenCellText.phrase(key, versions.labelOf(version));
        }
        if (version < 0) {
            return "holds nothing for " + key;
        }
        String value = versions.labelOf(version);
        return value.equals("deleted")
                ? "holds a tombstone for " + key + ", on its disk"
                : "holds " + key + " = " + value + ", on its disk";
    }

    private void addBeliefs(
            String name, List<PeerView> before, List<PeerView> now, List<String> sentences) {
        for (int peer = 0; peer < Math.min(before.size(), now.size()); peer++) {
            String word = now.get(peer).word();
            if (!word.isEmpty() && !word.equals(before.get(peer).word())) {
                sentences.add(name + " thinks that " + nodes.get(peer) + " is " + word);
            }
        }
    }

    private static String ahead(long millis) {
        if (millis == 0) {
            return "right again";
        }
        long size = Math.abs(millis);
        String much =
                size >= 3_600_000
                        ? Math.round(size / 3_600_000.0) + " h"
                        : size >= 60_000
                                ? Math.round(size / 60_000.0) + " min"
                                : size / 1_000.0 + " s";
        return much + (millis > 0 ? " ahead" : " behind");
    }
}
