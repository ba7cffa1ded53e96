package dev.minidynamo.store.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterClaim.Status;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.storage.state.FolderIdentity.Origin;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderIdentityTest {

    /** An identity is written as its id, its status and whether it is an unchecked copy. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // case, origin, record, cluster-id, backup, result
        "a new folder,                  UNRECORDED,  ,               ,  false, - - false",
        "an early release,              UNRECORDED,  ,               1, false, 1 HELD false",
        "a backup,                      UNRECORDED,  ,               1, true,  1 COPIED true",
        "a backup without an id,        UNRECORDED,  ,               ,  true,  - - true",
        "a restart,                     SAME_FILES,  1 HELD false,   1, false, 1 HELD false",
        "a restart of a founder,        SAME_FILES,  1 NEW false,    1, false, 1 NEW false",
        "a lost cluster-id,             SAME_FILES,  1 HELD false,   ,  false, 1 HELD false",
        "a replaced cluster-id,         SAME_FILES,  1 HELD false,   2, false, 2 COPIED true",
        "a deleted node.json,           SAME_FILES,  1 HELD false,   1, true,  1 COPIED true",
        "a copy,                        OTHER_FILES, 1 NEW false,    1, false, 1 COPIED true",
        "a restart of a waiting copy,   SAME_FILES,  1 COPIED true,  1, false, 1 COPIED true",
        "a restart while catching up,   SAME_FILES,  1 HELD true,    1, false, 1 HELD true",
        "a damaged record,              OTHER_FILES, ,               1, false, 1 COPIED true"
    })
    void aFolderIsAnOriginalOnlyIfAllItsFilesSaySo(
            String name,
            Origin origin,
            String recorded,
            Long idInFile,
            boolean isBackup,
            String expected) {
        assertThat(
                        FolderIdentity.atStart(
                                origin,
                                recorded == null ? null : identity(recorded),
                                idInFile == null ? null : new ClusterId(idInFile),
                                isBackup))
                .isEqualTo(identity(expected));
    }

    private static FolderIdentity identity(String text) {
        String[] words = text.split(" ");
        return new FolderIdentity(
                words[0].equals("-")
                        ? null
                        : new ClusterClaim(
                                new ClusterId(Long.parseLong(words[0])), Status.valueOf(words[1])),
                Boolean.parseBoolean(words[2])
                        ? FolderIdentity.Kind.COPY
                        : FolderIdentity.Kind.ORIGINAL);
    }
}
