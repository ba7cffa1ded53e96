package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The binary format of a {@link Membership}, in messages and in the file {@code ring}. */
public final class MembershipCodec {

    private MembershipCodec() {}

    public static byte[] encode(Membership members) {
        ClusterConfig config = members.config();
        NodeId leaving = members.leaving();
        WireWriter out = new WireWriter(256).i64(members.epoch()).flag(members.membersFromFile());
        out.ascii8(leaving == null ? "" : leaving.value());
        out.text16(config.cluster()).i32(config.vnodes());
        out.i32(config.n()).i32(config.r()).i32(config.w());
        out.list(config.nodes(), member -> write(out, member));
        config.siblings().forEach(out::text16);
        return out.toByteArray();
    }

    private static void write(WireWriter out, Member member) {
        String agent = member.agent();
        out.node(member.id()).text16(member.address()).text16(member.zone());
        out.text16(agent == null ? "" : agent);
    }

    public static Membership decode(byte[] bytes) throws MalformedMessageException {
        return WireReader.read(bytes, MembershipCodec::read);
    }

    /**
     * Reads a membership, which takes up all remaining bytes. It ends with the key prefixes whose
     * keys keep siblings. The number of these prefixes is not stored.
     */
    static Membership read(WireReader in) {
        long epoch = in.i64();
        boolean membersFromFile = in.flag();
        String leaving = in.ascii8();
        String cluster = in.text16();
        int vnodes = in.i32();
        int n = in.i32();
        int r = in.i32();
        int w = in.i32();
        List<Member> nodes =
                in.list(() -> new Member(in.node(), in.text16(), in.text16(), orNull(in.text16())));
        List<String> siblings = new ArrayList<>();
        while (!in.isAtEnd()) {
            siblings.add(in.text16());
        }
        return new Membership(
                epoch,
                new ClusterConfig(cluster, nodes, vnodes, n, r, w, siblings),
                leaving.isEmpty() ? null : new NodeId(leaving),
                membersFromFile);
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
