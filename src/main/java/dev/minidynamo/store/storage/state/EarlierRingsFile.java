package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.MembershipCodec;
import dev.minidynamo.store.storage.wal.ChecksummedFile;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The file in which a node keeps the earlier rings whose changes are unfinished. If it is missing
 * or damaged, the node compares every partition that it has not noted as complete.
 */
public final class EarlierRingsFile {

    private static final String NAME = "earlier";

    private static final int MAGIC = 0x4d444552; // MDER

    /** One bit for each partition. */
    private static final int PARTITION_BYTES = 2_048;

    private final ChecksummedFile file;

    /**
     * The content of the file.
     *
     * @param lost the partitions of which the node may have lost something
     * @param rings the unfinished earlier rings, oldest first
     */
    public record Contents(BitSet lost, List<Membership> rings) {}

    public EarlierRingsFile(Disk disk) {
        file = new ChecksummedFile(disk, "", NAME, MAGIC);
    }

    /** Whether the file exists. Folders of earlier versions do not have it. */
    public boolean exists() {
        try {
            return file.disk().exists(NAME);
        } catch (IOException unreadable) {
            return true;
        }
    }

    public void write(Contents contents) throws IOException {
        List<byte[]> rings = contents.rings.stream().map(MembershipCodec::encode).toList();
        int bytes = rings.stream().mapToInt(ring -> Integer.BYTES + ring.length).sum();
        ByteBuffer body = ByteBuffer.allocate(PARTITION_BYTES + bytes);
        body.put(contents.lost.toByteArray()).position(PARTITION_BYTES);
        rings.forEach(ring -> body.putInt(ring.length).put(ring));
        file.write(body.array());
    }

    public Contents read() {
        try {
            ChecksummedFile.Contents found = file.read();
            if (found != null && found.version() == ChecksummedFile.VERSION) {
                return decode(ByteBuffer.wrap(found.body()));
            }
        } catch (IOException | MalformedMessageException | BufferUnderflowException damaged) {
            // The node compares its partitions instead.
        }
        return new Contents(new BitSet(), List.of());
    }

    private static Contents decode(ByteBuffer body) throws MalformedMessageException {
        byte[] partitions = new byte[PARTITION_BYTES];
        body.get(partitions);
        List<Membership> rings = new ArrayList<>();
        while (body.hasRemaining()) {
            byte[] ring = new byte[Math.clamp(body.getInt(), 0, body.remaining())];
            body.get(ring);
            rings.add(MembershipCodec.decode(ring));
        }
        return new Contents(BitSet.valueOf(partitions), rings);
    }
}
