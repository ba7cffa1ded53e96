package dev.minidynamo.teaching.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

class ReleasedRingNoteTest {

    @Test
    void aRingKeepsTheNamesOfItsFields() {
        ClusterConfig.Member node = new ClusterConfig.Member(new NodeId("n1"), "a:1", "", null);
        Membership ring = Membership.of(new ClusterConfig("demo", List.of(node), 1, 1, 1, 1));
        ReplayNotePage page =
                new ReplayNotePage(
                        1, 2, List.of(new ReplayNotePage.Entry(1, 2, new Note.Uses(ring))));

        byte[] json = ReplayNotesJson.write(page);

        assertThat(new String(json, StandardCharsets.UTF_8))
                .contains("\"epoch\":-1", "\"ofFiles\":true")
                .doesNotContain("embersFromFile");
        assertThat(ReplayNotesJson.read(json)).isEqualTo(page);
    }
}
