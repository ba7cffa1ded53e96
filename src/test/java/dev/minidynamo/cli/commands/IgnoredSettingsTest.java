package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The sentences are those of version 1.4.0. */
class IgnoredSettingsTest {

    static String ignoring(String ofFile, String ofCluster) {
        return "nodes.json names %s, and the cluster has %s. The cluster keeps its settings, because a node has joined or left it. To change them, export the keys, start all nodes with this file and empty data folders, and import the keys."
                .formatted(ofFile, ofCluster);
    }

    private static String warning(String difference) {
        return IgnoredSettings.in(difference).orElseThrow().upgradeWarning();
    }

    @Test
    void fewerCopiesAndRemovedPrefixesGetAWarning() {
        assertThat(warning(ignoring("n=2, siblings=[a/]", "n=3, siblings=[a/, cart/]")))
                .contains("from n=3, siblings=[a/, cart/] to n=2, siblings=[a/],")
                .contains("fewer copies", "the prefixes [cart/] are removed");
    }

    @Test
    void aHarmlessChangeIsOnlyNamed() {
        assertThat(warning(ignoring("n=10, vnodes=8, siblings=[a/]", "n=3, vnodes=9, siblings=[]")))
                .contains("to n=10, vnodes=8")
                .doesNotContain("Warning");
    }

    @Test
    void zonesAndPendingQuorumsAreNoPartOfTheChange() {
        String quorums = "nodes.json names r=1, w=3, and the cluster has r=2, w=2. Restart. ";
        assertThat(warning(quorums + ignoring("vnodes=8, n1 in zone a", "vnodes=9, n1 in no zone")))
                .contains("from vnodes=9 to vnodes=8, if");
        assertThat(IgnoredSettings.in(ignoring("n1 in zone a", "n1 in no zone"))).isEmpty();
        assertThat(IgnoredSettings.in(quorums)).isEmpty();
    }
}
