package dev.minidynamo.config;

import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A host and a TCP port; {@code 0.0.0.0} stands for every address of this machine. */
public record HostPort(String host, int port) {

    public static final int MAX_PORT = 65_535;

    /** The description of valid addresses, for error messages. */
    public static final String ACCEPTED =
            "host:port with a host of letters, digits, '.' and '-' and a port from 1 to 65535, such"
                    + " as 127.0.0.1:9001";

    /**
     * How long to wait for a test connection. A server on this machine accepts a connection at
     * once, but Windows can take seconds to refuse a connection.
     */
    private static final int PROBE_TIMEOUT_MILLIS = 200;

    private static final Pattern TEXT = Pattern.compile("(\\[.*]|[A-Za-z0-9.-]*):(\\d{1,5})");

    /**
     * Parses {@code host:port}, {@code [v6]:port}, or {@code :port} for every address of this
     * machine. Refuses underscores, which URIs do not allow in host names.
     */
    public static HostPort parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (parts.matches()) {
            String host = parts.group(1);
            int port = Integer.parseInt(parts.group(2));
            if (port >= 1 && port <= MAX_PORT && (!host.startsWith("[") || isInet6(host))) {
                return new HostPort(host.isEmpty() ? "0.0.0.0" : host, port);
            }
        }
        throw new IllegalArgumentException(ACCEPTED);
    }

    private static boolean isInet6(String host) {
        try {
            Inet6Address.ofLiteral(host.substring(1, host.length() - 1));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether only programs on this machine can reach the address. False for unknown names. */
    public boolean loopback() {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Whether both are one address. Names are not resolved, except for {@code localhost}. */
    public boolean isSameAs(HostPort other) {
        return port == other.port && withoutLocalhost().equalsIgnoreCase(other.withoutLocalhost());
    }

    private String withoutLocalhost() {
        return host.equalsIgnoreCase("localhost") ? "127.0.0.1" : host;
    }

    /**
     * Whether a server cannot listen on this address because its port is in use. Fails for any
     * other reason. Also fails if other machines can reach the address, unless {@code
     * remoteAllowed} is true.
     */
    public boolean isInUse(String serverName, boolean remoteAllowed) {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new CommandException(
                    serverName + " cannot listen on " + this + ": unknown host.");
        }
        if (!remoteAllowed && !address.getAddress().isLoopbackAddress()) {
            throw new CommandException(
                    ("listen is \"%s\", which other machines can reach; set DYNAMO_SECRET, listen"
                                    + " on 127.0.0.1, or use --insecure.")
                            .formatted(this));
        }
        try {
            return isTaken(address);
        } catch (IOException e) {
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    serverName + " cannot listen on " + this + ": " + e.getMessage() + ".");
        }
    }

    /**
     * Whether another program has the port. Throws if the address cannot be bound for any other
     * reason.
     */
    private static boolean isTaken(InetSocketAddress address) throws IOException {
        try {
            tryToBind(address);
        } catch (IOException e) {
            if (isPortInUse(e)) {
                return true;
            }
            throw e;
        }
        return overlapsWithAServer(address, OperatingSystem.CURRENT);
    }

    /**
     * Whether a server already answers at an address that could be bound. Some systems let a
     * program bind 127.0.0.1:8080 while another program listens on *:8080.
     */
    static boolean overlapsWithAServer(InetSocketAddress address, OperatingSystem system) {
        if (!system.allowsOverlappingBinds()) {
            return false;
        }
        InetAddress host =
                address.getAddress().isAnyLocalAddress()
                        ? InetAddress.getLoopbackAddress()
                        : address.getAddress();
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.connect(new InetSocketAddress(host, address.getPort()), PROBE_TIMEOUT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /**
     * Whether an error means that the port is in use. The system describes errors in the user's
     * language, so this method provokes that error on another port, and compares the messages.
     */
    private static boolean isPortInUse(IOException error) {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            tryToBind(new InetSocketAddress(probe.getInetAddress(), probe.getLocalPort()));
            return false;
        } catch (IOException taken) {
            return Objects.equals(taken.getMessage(), error.getMessage());
        }
    }

    private static void tryToBind(InetSocketAddress address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
        }
    }

    public boolean isFree() {
        try {
            return !isTaken(new InetSocketAddress(host, port));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the next free port on the same host that is not meant for one of the nodes or their
     * agents. Returns null if there is none.
     */
    public @Nullable HostPort nextFreeBeside(List<ClusterConfig.Member> nodes) {
        List<Integer> meant =
                nodes.stream()
                        .flatMap(node -> Stream.of(node.address(), node.agent()))
                        .filter(Objects::nonNull)
                        .map(address -> parse(address).port())
                        .toList();
        return IntStream.rangeClosed(port + 1, MAX_PORT)
                .filter(next -> !meant.contains(next))
                .mapToObj(next -> new HostPort(host, next))
                .filter(HostPort::isFree)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the next free port above the highest port of the nodes, on the host of the node with
     * that port. Returns null if there is none.
     */
    public static @Nullable HostPort nextFreeAfter(List<ClusterConfig.Member> nodes) {
        return nodes.stream()
                .map(node -> parse(node.address()))
                .max(Comparator.comparingInt(HostPort::port))
                .orElseThrow()
                .nextFreeBeside(nodes);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
