package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;

import org.jspecify.annotations.Nullable;

/**
 * To which cluster a data folder belongs, and whether it is a copy.
 *
 * @param claim null if the folder has no id
 * @param isUncheckedCopy whether the folder is a copy or a backup that has not caught up since.
 *     This stays true for a while after the copy has got a branch.
 */
public record FolderIdentity(@Nullable ClusterClaim claim, boolean isUncheckedCopy) {

    /** What the {@link OriginFile} shows about a folder. */
    public enum Origin {
        /** The folder has no such file, as one of release 2.0.0. */
        UNRECORDED,
        /** The marker is the file that the node has created. */
        SAME_FILES,
        /** The marker is missing or has other times, or the record is damaged. */
        OTHER_FILES
    }

    /**
     * Decides what a folder is when a node starts in it. An original takes its id from the record,
     * so that it survives the loss of the file {@code cluster-id}.
     *
     * @param recorded what the {@link OriginFile} holds; null if it is missing or damaged
     * @param idInFile what the file {@code cluster-id} holds; null if it is missing or damaged
     * @param isBackup whether the folder has files of a node, but no {@code node.json}
     */
    public static FolderIdentity atStart(
            Origin origin,
            @Nullable FolderIdentity recorded,
            @Nullable ClusterId idInFile,
            boolean isBackup) {
        FolderIdentity ofFile =
                new FolderIdentity(
                        idInFile == null
                                ? null
                                : new ClusterClaim(idInFile, ClusterClaim.Status.HELD),
                        false);
        if (recorded == null) {
            return isBackup || origin != Origin.UNRECORDED ? ofFile.asCopy() : ofFile;
        }
        if (idInFile != null && !idInFile.equals(recorded.id())) {
            return ofFile.asCopy(); // Files of another folder were copied over this one.
        }
        return isBackup || origin != Origin.SAME_FILES ? recorded.asCopy() : recorded;
    }

    public FolderIdentity asCopy() {
        return new FolderIdentity(
                claim == null ? null : claim.with(ClusterClaim.Status.COPIED), true);
    }

    /** Returns the content of the file {@code cluster-id}, or null. */
    public @Nullable ClusterId id() {
        return claim == null ? null : claim.id();
    }
}
