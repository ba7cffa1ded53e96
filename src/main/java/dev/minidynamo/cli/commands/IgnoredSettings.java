package dev.minidynamo.cli.commands;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings in {@code nodes.json} that a node of version 1.4.0 or earlier ignores, because a
 * node has joined or left. An upgrade can make them take effect. Such a node reports them only in a
 * sentence.
 *
 * @param ofFile the settings that differ, such as {@code n=2, siblings=[]}
 * @param ofCluster the values that the cluster has for these settings
 */
record IgnoredSettings(String ofFile, String ofCluster) {

    private static final Pattern SENTENCE =
            Pattern.compile(
                    ".*nodes\\.json names ((?:n|vnodes|siblings)=.*), and the cluster has (.*)\\."
                        + " The cluster keeps its \\w+, because a node has joined or left it\\. To"
                        + " change them, export the keys.*");

    /**
     * Matches the zones, which follow the settings in the sentence. They are left out, because an
     * upgrade does not change them.
     */
    private static final Pattern ZONES = Pattern.compile(", [\\w.-]+ in (no zone|zone ).*");

    private static final Pattern N = Pattern.compile("^n=(\\d{1,9})");
    private static final Pattern SIBLINGS = Pattern.compile("siblings=\\[(.*)]");

    /** Reads the field {@code nodesFileDifference} of a node's report. */
    static Optional<IgnoredSettings> in(String difference) {
        Matcher sentence = SENTENCE.matcher(difference);
        return sentence.matches()
                ? Optional.of(
                        new IgnoredSettings(
                                ZONES.matcher(sentence.group(1)).replaceFirst(""),
                                ZONES.matcher(sentence.group(2)).replaceFirst("")))
                : Optional.empty();
    }

    String upgradeWarning() {
        List<String> kept = prefixesIn(ofFile);
        List<String> removed =
                prefixesIn(ofCluster).stream().filter(prefix -> !kept.contains(prefix)).toList();
        return "The upgrade changes the cluster from %s to %s, if every member has this nodes.json and it lists exactly the members."
                        .formatted(ofCluster, ofFile)
                + (nIn(ofFile) < nIn(ofCluster) ? " Warning: each key then has fewer copies." : "")
                + (removed.isEmpty()
                        ? ""
                        : " Warning: the prefixes %s are removed from siblings, so a write can then replace all values of such a key."
                                .formatted(removed))
                + " To keep the cluster's settings, write them into nodes.json first.";
    }

    private static int nIn(String settings) {
        Matcher n = N.matcher(settings);
        return n.find() ? Integer.parseInt(n.group(1)) : 0;
    }

    private static List<String> prefixesIn(String settings) {
        Matcher siblings = SIBLINGS.matcher(settings);
        return siblings.find()
                ? Stream.of(siblings.group(1).split(", ", -1))
                        .filter(text -> !text.isEmpty())
                        .toList()
                : List.of();
    }
}
