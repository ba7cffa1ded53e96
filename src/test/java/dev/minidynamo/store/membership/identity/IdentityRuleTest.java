package dev.minidynamo.store.membership.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterClaim.Status;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/**
 * The tables write a claim as a family and a branch: {@code A1} is held, {@code A1+} is new, {@code
 * A21+} is new and drawn from {@code A1}, {@code A1~} is copied, and {@code -} is none. A set of
 * nodes is written as their digits.
 */
class IdentityRuleTest {

    /**
     * A peer is {@code NODE:CLAIM}, followed by {@code :RING} if its ring differs or is unknown.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # case                           |node|ring |copy|join| peers                         | decision
                    the founder of a new cluster     | 1 | 123 | -   |    | 2:- 3:-                       | DRAW
                    a single new node                | 1 | 1   | -   |    |                               | DRAW
                    another new node                 | 2 | 123 | -   |    | 1:- 3:-                       | AWAIT_NEW_CLUSTER
                    a silent member                  | 1 | 123 | -   |    | 2:-                           | AWAIT_NEW_CLUSTER
                    a member with another ring       | 1 | 123 | -   |    | 2:- 3:-:23                    | AWAIT_NEW_CLUSTER
                    a forgotten node                 | 1 | 123 | -   |    | 2:- 3:- 4:A1:1234             | DRAW
                    a drawn id                       | 2 | 123 | -   |    | 1:A1+                         | A1+
                    a founder that has lost its id   | 1 | 123 | -   |    | 2:A1+ 3:-                     | A1+
                    one lost disk                    | 2 | 123 | -   |    | 1:A1 3:A1                     | A1
                    one holder of three              | 1 | 123 | -   |    | 2:- 3:A1                      | AWAIT_HOLDERS
                    one holder that is named         | 1 | 123 | -   | 3  | 2:- 3:A1                      | A1
                    another node is named            | 1 | 123 | -   | 2  | 2:- 3:A1                      | AWAIT_HOLDERS
                    exactly half                     | 1 | 1234| -   |    | 2:A1 3:A1                     | A1
                    growth from one node             | 2 | 123 | -   |    | 1:A1:1 3:-                    | A1
                    a holder whose ring is unknown   | 2 | 123 | -   |    | 1:A1: 3:-                     | AWAIT_HOLDERS
                    too few of a grown ring          | 1 | 123 | -   |    | 2:A1:12345 3:A1:12345         | AWAIT_HOLDERS
                    holders outside an outdated file | 1 | 123 | -   |    | 4:A1:145 5:A1:145             | A1
                    two clusters                     | 2 | 123 | -   |    | 1:A1 3:B1                     | AWAIT_AGREEMENT
                    named nodes of two clusters      | 2 | 123 | -   | 13 | 1:A1 3:B1                     | AWAIT_AGREEMENT
                    one of two clusters is named     | 2 | 123 | -   | 1  | 1:A1 3:B1                     | A1
                    half against one                 | 1 | 1234| -   |    | 2:A1 3:A1 4:B1                | A1
                    a lone cluster against a holder  | 2 | 123 | -   |    | 1:B1:1 3:A1                   | AWAIT_AGREEMENT
                    a copy beside its cluster        | 2 | 123 | A1~ |    | 1:A1 3:A1                     | A1
                    a backup from before a move      | 2 | 123 | A1~ | 13 | 1:A2 3:A2                     | AWAIT_AGREEMENT
                    a copy of an experiment          | 3 | 123 | A2~ | 12 | 1:A1 2:A1                     | AWAIT_AGREEMENT
                    an id drawn from that of a copy  | 2 | 123 | A1~ |    | 1:A21+ 3:A1~                  | A21+
                    a copy of a drawn id             | 2 | 123 | A2~ |    | 1:A21+ 3:A2                   | A21+
                    an id drawn from another branch  | 2 | 123 | A3~ |    | 1:A21+ 3:A21+                 | AWAIT_AGREEMENT
                    a copy beside another family     | 2 | 123 | A1~ | 13 | 1:B1 3:B1                     | AWAIT_AGREEMENT
                    copies beside one original       | 1 | 123 | A1~ |    | 2:A1~ 3:A1                    | AWAIT_HOLDERS
                    a copy of a whole cluster        | 1 | 123 | A1~ |    | 2:A1~ 3:A1~                   | DRAW
                    copies of two branches           | 1 | 123 | A1~ |    | 2:A1~ 3:A2~                   | AWAIT_AGREEMENT
                    copies and a silent member       | 1 | 123 | A1~ |    | 2:A1~                         | AWAIT_COPIES
                    copies and an empty member       | 1 | 123 | A1~ |    | 2:A1~ 3:-                     | AWAIT_COPIES
                    an empty node among copies       | 1 | 123 | -   |    | 2:A1~ 3:A1~                   | A1~
                    one copy of three                | 1 | 123 | -   |    | 2:A1~ 3:-                     | AWAIT_MORE_COPIES
                    one copy that is named           | 1 | 123 | -   | 2  | 2:A1~ 3:-                     | A1~
                    an empty node is named           | 1 | 123 | -   | 3  | 2:A1~ 3:-                     | AWAIT_MORE_COPIES
                    too few copies of a grown ring   | 1 | 123 | -   |    | 2:A1~:12345 3:A1~:12345       | AWAIT_MORE_COPIES
                    an empty node and one copy       | 1 | 123 | -   |    | 2:A1~                         | AWAIT_COPIES
                    copies of two families           | 1 | 123 | A1~ |    | 2:A1~ 3:B1~                   | AWAIT_AGREEMENT
                    """)
    void aNodeTakesAnIdOnlyWithEnoughEvidence(
            String name,
            String self,
            String ring,
            String own,
            String named,
            String peers,
            String expected) {
        List<IdentityRule.Peer> heard = new ArrayList<>();
        for (String peer : peers == null ? new String[0] : peers.split(" ")) {
            String[] parts = peer.split(":", -1);
            boolean sharesRing = parts.length == 2;
            heard.add(
                    new IdentityRule.Peer(
                            nodes(parts[0]).getFirst(),
                            claim(parts[1]),
                            nodes(sharesRing ? ring : parts[2]),
                            sharesRing));
        }
        ClusterId copyOf = claim(own) == null ? null : claim(own).id();

        IdentityRule rule =
                new IdentityRule(nodes(self).getFirst(), nodes(ring), copyOf, nodes(named), heard);

        assertThat(rule.decide())
                .isEqualTo(
                        !expected.matches("[A-Z][0-9].*")
                                ? IdentityRule.Step.valueOf(expected)
                                : new IdentityRule.Take(claim(expected)));
    }

    @ParameterizedTest
    @CsvSource({
        "A1,  false, A1,  ALL",
        "A1,  false, A1+, ALL",
        "A1,  false, A2,  NONE",
        "A1,  false, -,   LOOK",
        "A1+, false, -,   ALL",
        "A1,  false, A1~, LOOK",
        "A1,  false, A2~, NONE",
        "A21+, false, A1~, LOOK",
        "A21+, false, A1, NONE",
        "A1+, false, A1~, LOOK",
        "A1,  false, B1~, NONE",
        "A1~, true,  A1~, GOSSIP",
        "A1~, true,  A2~, NONE",
        "A1~, true,  B1~, NONE",
        "A1~, true,  A1,  NONE",
        "A1~, true,  -,   NONE",
        "-,   false, -,   ALL",
        "-,   true,  -,   GOSSIP",
        "-,   true,  A1,  NONE",
        "-,   true,  A1~, NONE"
    })
    void dataFlowsOnlyWithinOneCluster(
            String own, boolean waits, String theirs, PeerAccess expected) {
        assertThat(PeerAccess.of(claim(own), waits, claim(theirs))).isEqualTo(expected);
    }

    private static List<NodeId> nodes(String digits) {
        return digits == null
                ? List.of()
                : digits.chars().mapToObj(digit -> new NodeId("n" + (char) digit)).toList();
    }

    private static ClusterClaim claim(String text) {
        if (text.equals("-")) {
            return null;
        }
        ClusterId id = new ClusterId((long) -text.charAt(0) << 32).withBranch(-text.charAt(1));
        return new ClusterClaim(
                id,
                text.endsWith("+") ? Status.NEW : text.endsWith("~") ? Status.COPIED : Status.HELD,
                text.length() == 4 ? id.withBranch(-text.charAt(2)) : null);
    }
}
