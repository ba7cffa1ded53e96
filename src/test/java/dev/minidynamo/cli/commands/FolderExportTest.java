package dev.minidynamo.cli.commands;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** {@code export --data-dir}, on the folders that a simulated cluster of five nodes has left. */
class FolderExportTest extends CommandLineFixture {

    private static final String CART =
            "{\"key\":\"cart/ann\",\"values\":[{\"value\":\"milk\"},{\"value\":\"tea\"}]}\n"
                    + "{\"key\":\"cart/bob\",\"value\":\"h\"}\n";
    private static final String HINTED = "{\"key\":\"hinted\",\"value\":\"h\"}\n";
    private static final String KEPT = "{\"key\":\"kept\",\"value\":\"new\"}\n";
    private static final String LOST = "{\"key\":\"lost\",\"value\":\"aside\"}\n";
    private static final String INCOMPLETE = "INCOMPLETE: the export broke off here.\n";

    private static final List<FolderCopy> FOLDERS = simulate();

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private Path data;

    private static List<FolderCopy> simulate() {
        Story story = Story.ofNodes(5).start();
        story.put(N1, Key.utf8("kept"), "new", w(2));
        story.put(N1, Key.utf8("cart/ann"), "milk", w(2));
        story.put(N2, Key.utf8("cart/ann"), "tea", w(2));
        story.delete(N1, Key.utf8("deleted"), w(3));
        story.waitFor(seconds(2));
        SimNode n1 = story.machine(N1);
        Version now = new Version(n1.node().header().timestamp(), n1.id, 1);
        Cell hint = new Cell.Live(now, bytes("h"), Cell.DEFAULT_CONTENT_TYPE, Cell.NEVER);
        Cell old =
                new Cell.Live(
                        new Version(1, n1.id, 1),
                        bytes("aside"),
                        Cell.DEFAULT_CONTENT_TYPE,
                        Cell.NEVER);
        Cell expired =
                new Cell.Live(new Version(1, n1.id, 1), bytes("x"), Cell.DEFAULT_CONTENT_TYPE, 5);
        Siblings replacedCart =
                new Siblings(Siblings.NOTHING, List.of(old.version()), List.of((Cell.Live) old));
        n1.node().store().apply(Key.utf8("cart/bob"), hint, _ -> {});
        n1.node().hints().setPaused(true);
        n1.node().hints().store(id(N2), Key.utf8("hinted"), hint, _ -> {});
        n1.node()
                .store()
                .setAside()
                .add(
                        List.of(
                                new KeyCell(Key.utf8("cart/bob"), replacedCart),
                                new KeyCell(Key.utf8("deleted"), old),
                                new KeyCell(Key.utf8("expired"), expired),
                                new KeyCell(Key.utf8("kept"), old),
                                new KeyCell(Key.utf8("lost"), old)),
                        _ -> {});
        story.waitFor(seconds(1));
        story.end();
        return story.nodes().stream().map(story::snapshot).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @BeforeEach
    void writeTheFolders() throws IOException {
        data = folder.resolve("data");
        for (int i = 0; i < FOLDERS.size(); i++) {
            for (Map.Entry<String, byte[]> file : FOLDERS.get(i).files().entrySet()) {
                Path path = data.resolve("n" + (i + 1)).resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.write(path, file.getValue());
            }
        }
    }

    /** Runs an export, and checks that it has changed nothing. */
    private int export(String... arguments) throws IOException {
        Map<Path, String> before = files();
        PrintStream usual = System.out;
        printed.reset();
        err.getBuffer().setLength(0);
        System.setOut(new PrintStream(printed));
        try {
            return run(
                    Stream.concat(Stream.of("export"), Stream.of(arguments))
                            .toArray(String[]::new));
        } finally {
            System.setOut(usual);
            assertThat(files()).isEqualTo(before);
        }
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path path : all.toList()) {
                int hash =
                        Files.isDirectory(path) || path.endsWith("lock")
                                ? 0
                                : Arrays.hashCode(Files.readAllBytes(path));
                files.put(path, Files.getLastModifiedTime(path) + " " + hash);
            }
        }
        return files;
    }

    private String dir(String path) {
        return "--data-dir=" + data.resolve(path);
    }

    private String lines() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aFolderOfFoldersGivesCopiesHintsAndWhatWasSetAside() throws IOException {
        assertThat(export(dir(""))).isZero();

        assertThat(lines()).isEqualTo(CART + HINTED + KEPT + LOST);
        assertThat(err.toString())
                .contains("folders read: " + data.resolve("n1") + ", ")
                .contains("keys whose value comes only from set-aside: 1.")
                .contains("a later delete, or write of a cart, hides: 2.")
                .doesNotContain("copies");

        assertThat(export(dir(""), "--prefix=ke")).isZero();
        assertThat(lines()).isEqualTo(KEPT);
    }

    @Test
    void whatWasSetAsideCanBeReadByItselfWhileItsNodeRuns() throws IOException {
        try (FileDisk _ = FileDisk.open(data.resolve("n1"))) {
            assertThat(export("--partial", dir("n1/set-aside"))).isZero();
        }

        assertThat(lines().lines()).hasSize(4).allMatch(line -> line.contains("aside"));
        assertThat(lines()).contains("deleted");
    }

    @Test
    void foldersThatDoNotCoverTheRingGiveNoCompleteExport() throws IOException {
        assertThat(export(dir("n1"), dir("n1/../n1"))).isEqualTo(1);
        assertThat(lines()).endsWith(LOST + INCOMPLETE);
        assertThat(err.toString())
                .containsPattern("do not cover the ring; \\d\\d % of it is missing")
                .contains("n1, n2, n3, n4, n5", "add --partial");

        Path file = folder.resolve("keys.jsonl");
        assertThat(export(dir("n1"), file.toString())).isEqualTo(1);
        assertThat(folder.toFile().list()).containsExactly("data");

        assertThat(export(dir("n1"), "--partial", file.toString())).isZero();
        assertThat(file).content().endsWith(LOST);
        assertThat(err.toString()).contains("do not cover", "the export is partial");
    }

    @Test
    void tooFewCopiesForTheLatestWritesAreMentioned() throws IOException {
        assertThat(export(dir("n1"), dir("n2"), dir("n3"))).isZero();

        assertThat(err.toString()).contains("only 1 of the 3 copies");
    }

    @Test
    void aNodeThatHadNotCaughtUpCoversNothing() throws IOException {
        Files.delete(data.resolve("n2/clock"));

        assertThat(export(dir("n2"))).isEqualTo(1);
        assertThat(err.toString())
                .contains("100 % of it is missing", "n2 is not known to have caught up");
    }

    @Test
    void damageGivesNoCompleteExportButTheRestIsRead() throws IOException {
        Path segment = data.resolve("n1/hints/n2/0000000001.seg");
        Files.write(segment, new byte[100]);

        assertThat(export(dir(""))).isEqualTo(1);
        assertThat(lines()).isEqualTo(CART + KEPT + LOST + INCOMPLETE);
        assertThat(err.toString()).contains("n1, hints/n2/0000000001.seg is damaged.");

        assertThat(export(dir(""), "--partial")).isZero();
        assertThat(lines()).isEqualTo(CART + KEPT + LOST);
    }

    @Test
    void aFolderInUseIsRefusedEvenWithPartial() throws IOException {
        try (FileDisk _ = FileDisk.open(data.resolve("n3"))) {
            assertThat(export(dir(""), "--partial")).isEqualTo(1);
        }

        assertThat(lines()).isEqualTo(INCOMPLETE);
        assertThat(err.toString())
                .contains(
                        data.resolve("n3")
                                + " is in use by a node (process "
                                + ProcessHandle.current().pid());
    }

    @Test
    void aWrongPathGetsOneSentence() throws IOException {
        assertThat(export(dir("n9"))).isEqualTo(2);
        assertOneSentence(data.resolve("n9") + " cannot be read: it does not exist.");

        assertThat(export(dir("n1/clock"))).isEqualTo(2);
        assertOneSentence(
                data.resolve("n1/clock") + " cannot be read: it is a file, not a folder.");

        assertThat(export("--data-dir=")).isEqualTo(2);
        assertOneSentence("--data-dir is empty; it must name a folder.");

        for (String wrong : List.of("n1/kv", "n1/hints", "..")) {
            assertThat(export(dir(wrong))).isEqualTo(2);
            assertThat(err.toString()).contains("has no data of a node");
        }
    }

    @Test
    void optionsForAClusterAndForFoldersDoNotMix() throws IOException {
        assertThat(export(dir(""), "--mode=strict")).isEqualTo(2);
        assertOneSentence("--data-dir asks no node, so leave out --mode.");

        assertThat(export("--partial")).isEqualTo(2);
        assertOneSentence("--partial needs --data-dir.");
    }

    @Test
    void aFolderThatIsNotReadIsNamed() throws IOException {
        Files.move(
                data.resolve("n5"),
                Files.createDirectory(data.resolve("former-nodes")).resolve("n5"));
        assertThat(export(dir(""))).isZero();
        assertThat(err.toString()).contains("folders left out", data.resolve("former-nodes") + ".");
        assertThat(export(dir(""), dir("former-nodes"))).isZero();
        assertThat(err.toString()).doesNotContain("left out");
    }

    /** A backup has no node.json, so its ring names the cluster. */
    @Test
    void theFoldersOfTwoClustersAreRefused() throws IOException {
        String identity =
                "{\"format\":1,\"cluster\":\"trial\",\"id\":\"n2\",\"incarnation\":\"00000001\"";
        CRC32C checksum = new CRC32C();
        checksum.update(bytes(identity));
        Files.writeString(
                data.resolve("n2/node.json"),
                identity + ",\"checksum\":\"%08x\"}\n".formatted(checksum.getValue()));
        Files.delete(data.resolve("n1/node.json"));
        assertThat(export(dir(""), "--partial")).isEqualTo(2);
        assertThat(lines()).isEqualTo(INCOMPLETE);
        assertThat(err.toString())
                .contains(
                        "do not belong together: " + data.resolve("n1"),
                        data.resolve("n2") + " is of the cluster \"trial\"");
    }
}
