package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The incarnations in which a node has seen each other member answer reads. All but the latest one
 * of a member are <i>replaced</i>.
 *
 * <p>An unknown incarnation is never replaced. So a node that was away does not accuse a member
 * that was wiped and refilled meanwhile.
 */
public final class MemberIncarnations {

    /** An operator does not keep more former folders of one node than this. */
    static final int MAX_PER_MEMBER = 32;

    /** The latest incarnation of a member is the last in its list. */
    private final Map<NodeId, List<Integer>> seen = new TreeMap<>();

    public boolean isReplaced(NodeId member, int incarnation) {
        List<Integer> known = seen.getOrDefault(member, List.of());
        return known.contains(incarnation) && known.getLast() != incarnation;
    }

    /** Makes an unknown incarnation the latest one of a member; returns whether it was unknown. */
    boolean add(NodeId member, int incarnation) {
        List<Integer> known = seen.computeIfAbsent(member, _ -> new ArrayList<>());
        if (known.contains(incarnation)) {
            return false;
        }
        known.add(incarnation);
        if (known.size() > MAX_PER_MEMBER) {
            known.removeFirst();
        }
        return true;
    }

    void retainMembers(Collection<NodeId> members) {
        seen.keySet().retainAll(members);
    }

    byte[] encode() {
        int size = 0;
        for (Map.Entry<NodeId, List<Integer>> member : seen.entrySet()) {
            size += 2 + member.getKey().value().length() + Integer.BYTES * member.getValue().size();
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        seen.forEach((member, known) -> {
            byte[] name = member.value().getBytes(StandardCharsets.US_ASCII);
            out.put((byte) name.length).put(name).put((byte) known.size());
            known.forEach(out::putInt);
        });
        return out.array();
    }

    /** Returns the content of the body of the file, or null if the body has another form. */
    public static @Nullable MemberIncarnations decode(byte[] body) {
        MemberIncarnations found = new MemberIncarnations();
        ByteBuffer in = ByteBuffer.wrap(body);
        try {
            while (in.hasRemaining()) {
                byte[] name = new byte[Byte.toUnsignedInt(in.get())];
                in.get(name);
                NodeId member = new NodeId(new String(name, StandardCharsets.US_ASCII));
                for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
                    found.add(member, in.getInt());
                }
            }
        } catch (BufferUnderflowException | IllegalArgumentException otherForm) {
            return null;
        }
        return found;
    }
}
