package dev.minidynamo.cli.commands;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.server.runtime.ReadOnlyFileDisk;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.offline.LogListing;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.ReadOnlySegment.Flaw;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code log}, on the folder that a simulated node has left. */
class LogCommandTest extends CommandLineFixture {

    private static final Map<String, byte[]> FILES = simulate();

    private Path segment;

    private static Map<String, byte[]> simulate() {
        Story story = Story.ofNodes(3).start();
        story.put(N1, Key.utf8("lunch"), "soup", w(3));
        story.put(N1, Key.utf8("a\tb"), "\u001b[2J", w(3));
        story.delete(N1, Key.utf8("lunch"), w(3));
        story.put(N1, Key.utf8("drink"), "coffee", w(3));
        story.waitFor(seconds(1));
        return story.snapshot(N1).files();
    }

    @BeforeEach
    void writeTheFolder() throws IOException {
        write(FILES);
    }

    private void write(Map<String, byte[]> files) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
        segment = folder.resolve("kv/0000000001.seg");
    }

    private int log(String... flags) {
        out.getBuffer().setLength(0);
        return run(
                Stream.concat(Stream.of("log", folder.toString()), Stream.of(flags))
                        .toArray(String[]::new));
    }

    private List<String> contents() {
        return out.toString().lines().map(line -> line.replaceAll(".*  ", "")).toList();
    }

    @Test
    void eachRecordHasALineWithoutControlCharacters() throws IOException {
        assertThat(log()).isZero();

        assertThat(contents())
                .containsExactly("\"soup\"", "\"\\x1b[2J\"", "tombstone", "\"coffee\"");
        assertThat(out.toString()).containsPattern("^1:36 +\\S+Z  lunch  \\d+-n1-\\w+  ");
        assertThat(err.toString()).contains("a restart would ");
        for (String name : FILES.keySet()) {
            assertThat(folder.resolve(name)).hasBinaryContent(FILES.get(name));
        }
    }

    @Test
    void theRecordsCanBeChosenByKeyAndFromTheEnd() {
        log("--key=lunch");
        assertThat(contents()).containsExactly("\"soup\"", "tombstone");
        log("--tail=2");
        assertThat(contents()).containsExactly("tombstone", "\"coffee\"");
        log("--key=lunch", "--tail=1");
        assertThat(contents()).containsExactly("tombstone");
        log("--key=a\\x09b");
        assertThat(contents()).hasSize(1);
        log("--tail=0");
        assertThat(contents()).isEmpty();
    }

    @Test
    void theRecordsOfAKeyIncludeThoseOfItsHiddenKeys() throws IOException {
        Story story = Story.ofNodes(3).start();
        story.waitForAnswer(
                story.clientOf(N1)
                        .writeIf(
                                Key.utf8("seat"),
                                text("Ann"),
                                WriteCondition.ABSENT,
                                w(2, QuorumMode.STRICT)),
                seconds(10));
        story.waitFor(seconds(1));
        write(story.snapshot(N1).files());

        assertThat(log("--json", "--key=seat")).isZero();
        assertThat(out.toString().lines().map(JsonMapper.shared()::readTree))
                .allMatch(one -> one.path("key").asString().equals("seat"))
                .anyMatch(one -> one.has("hidden"));
    }

    @Test
    void theJsonHasOneObjectOnEachLine() {
        assertThat(log("--json", "--key=lunch")).isZero();

        List<JsonNode> records = out.toString().lines().map(JsonMapper.shared()::readTree).toList();
        assertThat(records)
                .extracting(one -> one.path("kind").asString() + one.path("value").asString(""))
                .containsExactly("valuesoup", "tombstone");
    }

    @Test
    void aDamagedRecordIsNamedAndTheOthersArePrinted() throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("soup")] ^= 1;
        Files.write(segment, bytes);

        assertThat(log()).isEqualTo(1);
        assertThat(contents()).hasSize(3);
        assertThat(err.toString()).contains("bytes at 1:36 are damaged, in kv/0000000001.seg.");
    }

    @Test
    void aRemarkOnDamageFollowsTheRecordsBeforeIt() throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("[2J")] ^= 1;
        Files.write(segment, bytes);

        runWithErrorsIn(out, "log", folder.toString());

        assertThat(out.toString()).containsSubsequence("soup", "are damaged", "a restart");
    }

    @Test
    void anIncompleteLastRecordIsTornUnlessTheNodeRuns() throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        byte[] longer = Arrays.copyOf(bytes, bytes.length + 3);
        Arrays.fill(longer, bytes.length, longer.length, (byte) 7);
        Files.write(segment, longer);

        assertThat(log()).isZero();
        assertThat(contents()).hasSize(4);
        assertThat(err.toString()).contains("is torn");
        assertThat(listed(LogListing.open(new ReadOnlyFileDisk(folder), true)))
                .hasSize(4)
                .hasOnlyElementsOfType(CellRecord.class);
    }

    @Test
    void aSegmentThatARunningNodeDeletesIsNoDamage() throws IOException {
        LogListing listing = LogListing.open(new ReadOnlyFileDisk(folder), true);
        Files.delete(segment);

        assertThat(listed(listing)).isEmpty();
        assertThat(log()).isEqualTo(1);
        assertThat(err.toString()).contains("kv/0000000001.seg is missing.");
    }

    @Test
    void mistakesAreRefused() {
        assertThat(log("--tail=" + (LogCommand.MAX_TAIL + 1))).isEqualTo(2);
        assertThat(log("--key=")).isEqualTo(2);
        assertThat(run("log", folder.resolve("kv").toString())).isEqualTo(2);
        assertThat(run("log", folder.resolve("nothing").toString())).isEqualTo(2);
        assertThat(err.toString()).contains("from 0 to 100000", "has no log", "cannot be read");
    }

    private static List<Object> listed(LogListing listing) throws IOException {
        List<Object> found = new ArrayList<>();
        listing.forEach(
                new LogListing.Visitor() {
                    @Override
                    public void onRecord(long position, CellRecord record) {
                        found.add(record);
                    }

                    @Override
                    public void onFlaw(String path, Flaw flaw) {
                        found.add(flaw);
                    }
                });
        return found;
    }
}
