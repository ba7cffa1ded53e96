package dev.minidynamo.cli.commands;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Finds out whether the standard output is a pipe, and whether its reader has ended.
 *
 * <p>Java notices a closed pipe only when it writes, and a watch may have nothing to write for
 * days. So this class asks the system with {@code poll}, as {@code tail -f} does.
 */
final class OutputPipe {

    /** The bits of a Unix file mode that give the type, and the types of a pipe and a socket. */
    private static final int TYPE_BITS = 0xF000;

    private static final Set<Integer> PIPE_TYPES = Set.of(0x1000, 0xC000);

    private static final int STANDARD_OUTPUT = 1;

    /** A {@code struct pollfd} has the fields {@code int fd, short events, short revents}. */
    private static final int POLLFD_BYTES = 8;

    private static final int EVENTS_OFFSET = 4;
    private static final int REVENTS_OFFSET = 6;

    private static final short POLLOUT = 0x4;
    private static final short POLLERR = 0x8;
    private static final short POLLHUP = 0x10;

    private OutputPipe() {}

    /** Whether the standard output is a pipe or a socket. Always false on Windows. */
    static boolean exists() {
        try {
            int mode = (Integer) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode");
            return PIPE_TYPES.contains(mode & TYPE_BITS);
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException noUnix) {
            return false;
        }
    }

    /** Whether the standard output is a pipe that nobody reads any more. Does not block. */
    static boolean hasLostItsReader() {
        if (!exists()) {
            return false;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment pollfd = arena.allocate(POLLFD_BYTES, Integer.BYTES);
            pollfd.set(ValueLayout.JAVA_INT, 0, STANDARD_OUTPUT);
            pollfd.set(ValueLayout.JAVA_SHORT, EVENTS_OFFSET, POLLOUT);
            int ready = (int) CLibrary.POLL.invokeExact(pollfd, 1L, 0);
            short events = pollfd.get(ValueLayout.JAVA_SHORT, REVENTS_OFFSET);
            return ready > 0 && (events & (POLLERR | POLLHUP)) != 0;
        } catch (Throwable noNativeAccess) {
            return false; // the next write notices the closed pipe
        }
    }

    /** Links {@code poll} at its first use, so that other commands start without this delay. */
    private static final class CLibrary {

        @SuppressWarnings("restricted") // the manifest of the jar allows native access
        static final MethodHandle POLL =
                Linker.nativeLinker()
                        .downcallHandle(
                                Linker.nativeLinker().defaultLookup().findOrThrow("poll"),
                                FunctionDescriptor.of(
                                        ValueLayout.JAVA_INT,
                                        ValueLayout.ADDRESS,
                                        ValueLayout.JAVA_LONG,
                                        ValueLayout.JAVA_INT));
    }
}
