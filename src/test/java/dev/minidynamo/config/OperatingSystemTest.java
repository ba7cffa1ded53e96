package dev.minidynamo.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealFolder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

class OperatingSystemTest {
    @ParameterizedTest
    @CsvSource({"Windows 11, WINDOWS", "Mac OS X, MACOS", "Linux, LINUX"})
    void aSystemIsKnownByItsName(String name, OperatingSystem system) {
        assertThat(OperatingSystem.named(name)).isEqualTo(system);
    }

    @ParameterizedTest
    @CsvSource({"MACOS, 127.0.0.1, true", "WINDOWS, 0.0.0.0, true", "LINUX, 127.0.0.1, false"})
    void aPortIsProbedWhereABindDoesNotShowThatItIsTaken(
            OperatingSystem system, String host, boolean found) throws IOException {
        int port = RealFolder.freePorts(1).getFirst();
        InetSocketAddress address = new InetSocketAddress(host, port);
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(HostPort.overlapsWithAServer(address, system)).isEqualTo(found);
        }
        assertThat(HostPort.overlapsWithAServer(address, system)).isFalse();
    }

    @Test
    void aPortOfAllAddressesIsNotFreeOnOneOfThem() throws IOException {
        try (ServerSocket other = new ServerSocket(0)) {
            assertThat(new HostPort("127.0.0.1", other.getLocalPort()).isFree()).isFalse();
        }
    }
}
