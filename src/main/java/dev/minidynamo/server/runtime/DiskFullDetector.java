package dev.minidynamo.server.runtime;

import dev.minidynamo.store.ports.DiskFullException;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Distinguishes a full disk, or an exhausted quota, from other disk errors.
 *
 * <p>Java reports only the system's message, in the user's language, and no error number. So the
 * messages for these errors are read from the C library. A failed write also counts as a full disk
 * if there is almost no free space, whatever the message is.
 */
final class DiskFullDetector {

    /**
     * The size of the largest record; with less free space, a failed write counts as a full disk.
     */
    private static final long MIN_FREE_BYTES = 8 << 20;

    /**
     * The maximum number of bytes that are read of a C string, whose length is not known in
     * advance. The system's error messages are far shorter.
     */
    private static final int MAX_MESSAGE_LENGTH = 1024;

    private static final String ENGLISH_MESSAGE = "No space left on device";

    /**
     * The error messages that mean a full disk: the English texts, including that of Windows, and
     * the system's own texts for ENOSPC (28) and EDQUOT (122 on Linux, 69 on macOS).
     */
    private static final List<String> DISK_FULL_MESSAGES =
            List.of(
                    ENGLISH_MESSAGE,
                    "Disk quota exceeded",
                    "There is not enough space on the disk",
                    messageOf(28),
                    messageOf(122),
                    messageOf(69));

    private DiskFullDetector() {}

    /** Converts a write error to a {@link DiskFullException} if the disk is full. */
    static IOException translated(IOException e, Path path) {
        return hasDiskFullMessage(e) || !hasFreeSpace(path) ? full(e) : e;
    }

    /**
     * Converts a sync error to a {@link DiskFullException} if the system's message says that the
     * disk is full. Returns any other error unchanged, even if there is almost no free space,
     * because the state of the file is unknown after such an error.
     */
    static IOException translatedAtSync(IOException e) {
        return hasDiskFullMessage(e) ? full(e) : e;
    }

    private static boolean hasDiskFullMessage(IOException e) {
        String message = String.valueOf(e.getMessage());
        return DISK_FULL_MESSAGES.stream().anyMatch(message::contains);
    }

    private static DiskFullException full(IOException e) {
        DiskFullException full = new DiskFullException(String.valueOf(e.getMessage()));
        full.initCause(e);
        return full;
    }

    private static boolean hasFreeSpace(Path path) {
        try {
            return Files.getFileStore(path).getUsableSpace() > MIN_FREE_BYTES;
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns the C library's message for an error number. */
    @SuppressWarnings("restricted") // the manifest of the jar allows native access
    static String messageOf(int error) {
        Linker linker = Linker.nativeLinker();
        Charset locale =
                Charset.forName(System.getProperty("sun.jnu.encoding"), StandardCharsets.UTF_8);
        try {
            MemorySegment text =
                    (MemorySegment)
                            linker.downcallHandle(
                                            linker.defaultLookup().findOrThrow("strerror"),
                                            FunctionDescriptor.of(
                                                    ValueLayout.ADDRESS, ValueLayout.JAVA_INT))
                                    .invokeExact(error);
            return text.reinterpret(MAX_MESSAGE_LENGTH).getString(0, locale);
        } catch (Throwable e) {
            return ENGLISH_MESSAGE; // native access is not allowed
        }
    }
}
