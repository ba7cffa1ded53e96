package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;

import org.jspecify.annotations.Nullable;

/**
 * To which cluster a data folder belongs, and whether it is a copy.
 *
 * @param claim null if the folder has no id
 */
public record FolderIdentity(@Nullable ClusterClaim claim, Kind kind) {

    /** Whether a folder may be outdated. The order is part of the format of {@code kv/origin}. */
    public enum Kind {
        /** The node has created the folder, or has caught up in it. */
        ORIGINAL,
        /** The folder is a copy, a backup or a former folder, and has not caught up since. */
        COPY,
        /**
         * Like {@link #COPY}, but all members have started from copies, and have drawn a new id.
         */
        COPY_OF_WHOLE_CLUSTER
    }

    /** What the {@link OriginFile} shows about a folder. */
    public enum Origin {
        /** The folder has no such file, as one of an early release. */
        UNRECORDED,
        /** The marker is the file that the node has created. */
        SAME_FILES,
        /**
         * The marker is missing or has other times, the record is damaged, or the original is still
         * in its place.
         */
        OTHER_FILES
    }

    /**
     * Decides what a folder is when a node starts in it. An original takes its id from the record,
     * so that it survives the loss of the file {@code cluster-id}.
     *
     * @param recorded what the {@link OriginFile} holds; null if it is missing or damaged
     * @param idInFile what the file {@code cluster-id} holds; null if it is missing or damaged
     * @param isBackup whether the folder says that it is a backup, or has files of a node but no
     *     {@code node.json}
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
                        Kind.ORIGINAL);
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
                claim == null ? null : claim.with(ClusterClaim.Status.COPIED), Kind.COPY);
    }

    public boolean isUncheckedCopy() {
        return kind != Kind.ORIGINAL;
    }

    /** Returns the content of the file {@code cluster-id}, or null. */
    public @Nullable ClusterId id() {
        return claim == null ? null : claim.id();
    }
}
