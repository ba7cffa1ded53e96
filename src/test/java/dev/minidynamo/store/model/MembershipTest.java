package dev.minidynamo.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterConfig.Member;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("A node starts with another nodes.json than before")
class MembershipTest {

    private static Member member(String id, String address) {
        return new Member(new NodeId(id), address, "", null);
    }

    private static ClusterConfig config(Member... members) {
        return new ClusterConfig("demo", List.of(members), 8, 2, 2, 2);
    }

    private final Member first = member("n1", "a:1");
    private final Membership saved =
            new Membership(
                    3, config(first, member("n2", "localhost:2"), member("n3", "b:1")), null, true);

    @Test
    void membersGetTheAddressesOfTheFile() {
        Member moved = member("n2", "c:1");
        assertThat(saved.updatedBy(config(first, moved)).config().nodes())
                .containsExactly(first, moved, member("n3", "b:1"));
    }

    @Test
    void aMemberWhoseAddressNowBelongsToAnotherOneCannotBeReached() {
        Member heir = member("n3", "127.0.0.1:2");
        ClusterConfig file = config(first, heir);
        assertThat(saved.displacedBy(file)).containsExactly(member("n2", "localhost:2"));
        assertThat(saved.updatedBy(file).config().nodes())
                .containsExactly(first, member("n2", "n2.invalid:1"), heir);
    }

    @Test
    void quorumsStayThoseOfTheCluster() {
        ClusterConfig file = new ClusterConfig("demo", saved.config().nodes(), 8, 2, 1, 1);
        assertThat(saved.updatedBy(file)).isEqualTo(saved);
    }

    @Test
    void aMoveToATakenAddressDoesNotHoldBackOtherMoves() {
        Member moved = member("n3", "c:1");
        assertThat(saved.withMoves(List.of(member("n2", "a:1"), moved)).config().nodes())
                .containsExactly(first, member("n2", "localhost:2"), moved);
    }
}
