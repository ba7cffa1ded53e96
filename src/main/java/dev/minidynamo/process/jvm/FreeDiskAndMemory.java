package dev.minidynamo.process.jvm;

import com.sun.management.OperatingSystemMXBean;

import dev.minidynamo.config.OperatingSystem;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The free disk space and memory, which a training must not take from the real nodes. */
record FreeDiskAndMemory(long diskBytes, long memoryBytes) {

    /**
     * The free disk space, and the free memory, that a training requires. It uses about half of
     * each.
     */
    private static final long MIN_FREE_BYTES = 1L << 30;

    /** Thrown if there is too little free disk space or memory. The message says which. */
    static final class TooSmallException extends IOException {
        TooSmallException(String resource) {
            super("that needs 1 GiB of free " + resource);
        }
    }

    static FreeDiskAndMemory beside(Path jar) throws IOException {
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long total = system.getTotalMemorySize();
        long free = system.getFreeMemorySize();
        Path meminfo = Path.of("/proc/meminfo");
        if (Files.isReadable(meminfo)) {
            free = availableOnLinux(Files.readString(meminfo), total, free);
        } else if (OperatingSystem.CURRENT == OperatingSystem.MACOS) {
            // macOS reports almost no memory as free. If memory runs out, it swaps instead of
            // killing a process.
            free = total;
        }
        return new FreeDiskAndMemory(jar.toFile().getUsableSpace(), free);
    }

    /**
     * Returns the available memory. Java counts the file cache as used memory, although Linux frees
     * that cache when it has to. So the figure comes from {@code meminfo}. Java's figure is used
     * only in a container, whose limit {@code meminfo} does not show.
     */
    static long availableOnLinux(String meminfo, long javaTotal, long javaFree) {
        long available = bytes(meminfo, "MemAvailable", javaFree);
        boolean limited = javaTotal < bytes(meminfo, "MemTotal", javaTotal);
        return limited ? Math.min(available, javaFree) : available;
    }

    private static long bytes(String meminfo, String field, long otherwise) {
        Matcher line = Pattern.compile(field + ": +(\\d+) kB").matcher(meminfo);
        return line.find() ? Long.parseLong(line.group(1)) << 10 : otherwise;
    }

    void requireEnoughForTraining() throws TooSmallException {
        if (diskBytes < MIN_FREE_BYTES) {
            throw new TooSmallException("disk space");
        }
        if (memoryBytes < MIN_FREE_BYTES) {
            throw new TooSmallException("memory");
        }
    }
}
