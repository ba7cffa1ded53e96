package dev.minidynamo.store.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.CellMerge;

import org.junit.jupiter.api.Test;

import java.util.HexFormat;
import java.util.List;

/** Hidden keys and their cells are on disk, so they must stay as {@code docs/formats.md} says. */
class HiddenKeyFormatTest {

    private static final Key KEY = Key.utf8("k");
    private static final Version BASE = new Version(1, new NodeId("a"), 2);
    private static final Version BALLOT = new Version(Version.timestampOf(7), new NodeId("b"), 3);
    private static final String ENCODED_BASE = "0000000000000001016100000002";

    @Test
    void aHiddenKeyHasThePrefixItsRoleAndTheKey() {
        assertThat(HiddenKey.allOf(KEY))
                .map(key -> HexFormat.of().formatHex(key.bytes()))
                .containsExactly("ffc41d9e73b258e60f626b", "ffc41d9e73b258e60f706b");
        assertThat(HiddenKey.allOf(KEY)).map(HiddenKey::clientKeyOf).containsOnly(KEY);
        assertThat(HiddenKey.allOf(Key.utf8("k".repeat(1_014)))).hasSize(2);
        assertThat(HiddenKey.allOf(Key.utf8("k".repeat(1_015)))).isEmpty();
    }

    @Test
    void itSharesTheLeafOfItsKeyButNotTheToken() {
        List<Long> tokens =
                List.of(
                        KEY.token(),
                        HiddenKey.BALLOT.of(KEY).token(),
                        HiddenKey.PROPOSAL.of(KEY).token());

        assertThat(tokens)
                .doesNotHaveDuplicates()
                .map(MerkleTree::leafOf)
                .containsOnly(MerkleTree.leafOf(KEY.token()));
    }

    @Test
    void aBallotHoldsItsBaseAndExpiresAtOnce() {
        assertThat(new Ballot(BALLOT, BASE).toCell(8)).isEqualTo(cell(ENCODED_BASE, 7));
        assertThat(Ballot.in(cell(ENCODED_BASE, 7))).isEqualTo(new Ballot(BALLOT, BASE));
        assertThat(Ballot.in(cell("", 7))).isEqualTo(new Ballot(BALLOT, null));
    }

    @Test
    void aProposalHoldsItsCellUntilItIsCleared() {
        Proposal proposal = new Proposal(BALLOT, new Cell.Tombstone(BASE));
        Cell stored = cell("02" + ENCODED_BASE, Cell.NEVER);

        assertThat(proposal.toCell()).isEqualTo(stored);
        assertThat(Proposal.in(CellMerge.join(stored, Proposal.clearedUpTo(BASE))))
                .isEqualTo(proposal);
        assertThat(Proposal.in(CellMerge.join(stored, Proposal.clearedUpTo(BALLOT)))).isNull();
    }

    private static Cell cell(String hex, long expiresAtMillis) {
        return new Cell.Live(
                BALLOT, HexFormat.of().parseHex(hex), Cell.DEFAULT_CONTENT_TYPE, expiresAtMillis);
    }
}
