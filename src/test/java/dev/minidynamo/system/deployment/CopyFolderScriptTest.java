package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.system.support.ManualCommands;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Changes a folder at the worst moments while the script copies it. {@code BackupIT} copies the
 * folders of real nodes.
 */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the script needs a shell")
class CopyFolderScriptTest {
    private static final String COMPACT =
            "compact() { [ -f n1/kv/3.seg ] || { printf 2,3 >n1/kv/manifest; mv n1/kv/1.seg gone;"
                    + " printf one >n1/kv/3.seg; }; }\n";

    @TempDir Path folder;

    @BeforeEach
    void createFolder() throws Exception {
        ManualCommands.type(
                folder,
                """
                mkdir -p n1/kv; cd n1; touch clock ring earlier kv/complete
                printf 1,2 >kv/manifest; printf one >kv/1.seg; printf two >kv/2.seg
                """);
    }

    /** Runs the script with shell functions in the place of some of its commands. */
    private void copy(String functions) throws Exception {
        ManualCommands.type(
                folder,
                functions
                        + "\nset -- n1 'the copy'; . '"
                        + Path.of(FolderCommands.COPY_SCRIPT).toAbsolutePath()
                        + "'");
    }

    private Path copied(String name) {
        return folder.resolve("the copy/kv").resolve(name);
    }

    @Test
    void aFolderThatHasNoRingYetIsCopied() throws Exception {
        copy("rm n1/ring n1/earlier");

        assertThat(copied("manifest")).hasContent("1,2");
    }

    @Test
    void theCopyHasTheIdOfTheClusterAndSaysThatItIsABackup() throws Exception {
        copy("printf id >n1/cluster-id");

        assertThat(folder.resolve("the copy/cluster-id")).hasContent("id");
        assertThat(copied("is-backup")).exists();
    }

    @Test
    void aSegmentThatIsDeletedDuringTheCopyIsCopied() throws Exception {
        copy(COMPACT + "cp() { case $1 in *.seg) compact;; esac; command cp \"$@\"; }");

        assertThat(copied("manifest")).hasContent("1,2");
        assertThat(copied("1.seg")).hasContent("one");
        assertThat(copied("2.seg")).hasContent("two");
        assertThat(folder.resolve("n1")).isDirectoryNotContaining("glob:**/copying.*");
    }

    @Test
    void aManifestThatChangesBeforeTheLinksAreMadeIsReadAgain() throws Exception {
        copy(COMPACT + "cp() { command cp \"$@\"; case $1 in */manifest) compact;; esac; }");

        assertThat(copied("manifest")).hasContent("2,3");
        assertThat(copied("3.seg")).hasContent("one");
    }

    @Test
    void theCopyEndsWhereTheNodeHasOvertakenIt() throws Exception {
        copy(
                """
                printf two____four >n1/kv/2.seg
                cp() { command cp "$@"; case $1 in */2.seg) printf two,3rdfour >n1/kv/2.seg;; esac; }
                """);

        assertThat(copied("2.seg")).hasContent("two");
        assertThat(folder.resolve("n1/kv/2.seg")).hasContent("two,3rdfour");
    }

    @Test
    void aFailedCopyLeavesNothingAndAWholeOneIsNotOverwritten() throws Exception {
        assertThatThrownBy(() -> copy("ln() { false; }"))
                .hasMessageContaining("cannot make hard links");
        assertThat(folder).isDirectoryNotContaining("glob:**/the copy*");
        copy("");
        assertThatThrownBy(() -> copy("")).hasMessageContaining("exists already");
    }

    @Test
    void noNodeStartsFromACopyThatWasKilled() throws Exception {
        ManualCommands.type(folder, "printf time >n1/clock");
        assertThatThrownBy(
                () -> copy("cp() { command cp \"$@\"; case $1 in */2.seg) kill -9 $$;; esac; }"));

        try (Stream<Path> left = Files.list(folder)) {
            Path unfinished =
                    left.filter(path -> path.toString().contains("the copy"))
                            .findAny()
                            .orElseThrow();
            assertThat(unfinished.toString()).contains("the copy.unfinished.");
            assertThatThrownBy(() -> FileDisk.open(unfinished))
                    .hasMessageContaining("it has no data of a node");
        }
    }
}
