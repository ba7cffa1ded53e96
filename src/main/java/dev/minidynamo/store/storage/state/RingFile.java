package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.MembershipCodec;
import dev.minidynamo.store.storage.wal.ChecksummedFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * The file in which a node stores its ring. It does not exist until the members have agreed on a
 * ring. Until then, the node uses the ring of {@code nodes.json}.
 */
public final class RingFile {

    /** The name of the file in the data folder of a node. */
    public static final String NAME = "ring";

    private static final int MAGIC = 0x4d445247; // MDRG

    private final ChecksummedFile file;

    public RingFile(Disk disk) {
        file = new ChecksummedFile(disk, "", NAME, MAGIC);
    }

    public void write(Membership members) throws IOException {
        file.write(MembershipCodec.encode(members));
    }

    /**
     * Returns the stored ring, or null if the file is missing or cannot be read. An unreadable file
     * is no error, because the peers have the ring too.
     */
    public @Nullable Membership read() {
        try {
            return decode(file.read());
        } catch (IOException damaged) {
            return null;
        }
    }

    /** Decodes the content of a ring file; returns null if it is damaged or has another version. */
    public static @Nullable Membership decode(byte[] bytes) {
        return decode(ChecksummedFile.decode(MAGIC, bytes));
    }

    private static @Nullable Membership decode(ChecksummedFile.@Nullable Contents contents) {
        try {
            return contents == null || contents.version() != ChecksummedFile.VERSION
                    ? null
                    : MembershipCodec.decode(contents.body());
        } catch (MalformedMessageException damaged) {
            return null;
        }
    }
}
