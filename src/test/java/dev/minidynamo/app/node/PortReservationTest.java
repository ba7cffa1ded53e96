package dev.minidynamo.app.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.config.HostPort;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;

class PortReservationTest {

    @Test
    void nodesThatStartAtTheSameTimeGetDifferentPorts() throws IOException {
        int used;
        try (ServerSocket socket = new ServerSocket(0)) {
            used = socket.getLocalPort();
        }
        List<Member> members = List.of(new Member(new NodeId("n1"), "127.0.0.1:" + used, "", null));
        HostPort first = HostPort.nextFreeAfter(members);
        PortReservation held = new PortReservation(first);
        HostPort second = HostPort.nextFreeAfter(members);
        assertThat(second.port()).isGreaterThan(first.port());
        assertThatThrownBy(() -> new PortReservation(first)).isInstanceOf(IOException.class);

        held.start();
        assertThat(held.isRunning()).isTrue();
        assertThat(HostPort.nextFreeAfter(members)).isEqualTo(first);
    }
}
