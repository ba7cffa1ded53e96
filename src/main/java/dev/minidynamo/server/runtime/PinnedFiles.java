package dev.minidynamo.server.runtime;

import com.sun.nio.file.ExtendedOpenOption;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps other programs from deleting, moving or replacing a node's open files on Windows. Java
 * allows that by default, and gives a file no key there by which {@link ReplacedFileCheck} could
 * notice it.
 *
 * <p>A pin is a second handle that forbids these changes. It forbids them to the node too, so the
 * node releases the pins of a file before it renames or deletes the file.
 */
final class PinnedFiles {

    private final Map<FileChannel, Path> pins = new ConcurrentHashMap<>();

    /** Pins a file until the result is closed. Does nothing on other systems than Windows. */
    Closeable pin(Path file) throws IOException {
        if (!file.getFileSystem().getSeparator().equals("\\")) {
            return () -> {};
        }
        FileChannel pin =
                FileChannel.open(file, StandardOpenOption.READ, ExtendedOpenOption.NOSHARE_DELETE);
        pins.put(pin, file);
        return () -> close(pin);
    }

    void release(Path file) throws IOException {
        for (Map.Entry<FileChannel, Path> pin : pins.entrySet()) {
            if (pin.getValue().equals(file)) {
                close(pin.getKey());
            }
        }
    }

    void releaseAll() throws IOException {
        for (FileChannel pin : pins.keySet()) {
            close(pin);
        }
    }

    private void close(FileChannel pin) throws IOException {
        pins.remove(pin);
        pin.close();
    }
}
