package dev.minidynamo.server.runtime;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps other programs from deleting, moving or replacing a node's open files on Windows. An open
 * file channel does not prevent these changes. {@link ReplacedFileCheck} cannot notice them either,
 * because Java provides no file keys on Windows.
 *
 * <p>A pin is a {@link FileInputStream}, which Java opens without {@code FILE_SHARE_DELETE}. It
 * forbids these changes to the node too, so the node releases the pins of a file before it renames
 * or deletes the file.
 */
final class PinnedFiles {

    private final Map<Closeable, Path> pins = new ConcurrentHashMap<>();

    /** Pins a file until the result is closed. Does nothing on other systems than Windows. */
    Closeable pin(Path file) throws IOException {
        if (!file.getFileSystem().getSeparator().equals("\\")) {
            return () -> {};
        }
        Closeable pin = new FileInputStream(file.toFile());
        pins.put(pin, file);
        return () -> close(pin);
    }

    void release(Path file) throws IOException {
        for (Map.Entry<Closeable, Path> pin : pins.entrySet()) {
            if (pin.getValue().equals(file)) {
                close(pin.getKey());
            }
        }
    }

    void releaseAll() throws IOException {
        for (Closeable pin : pins.keySet()) {
            close(pin);
        }
    }

    private void close(Closeable pin) throws IOException {
        pins.remove(pin);
        pin.close();
    }
}
