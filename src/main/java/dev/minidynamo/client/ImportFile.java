package dev.minidynamo.client;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/** Opens a file to import, which may be compressed. */
public final class ImportFile {

    private static final byte[] GZIP = {0x1f, (byte) 0x8b};
    private static final byte[] ZIP = {'P', 'K', 3, 4};

    private ImportFile() {}

    /** Returns the entries of an export. */
    public static KeySource ofExport(InputStream file) throws IOException {
        return JsonLineReader.ofExport(unpacked(file));
    }

    private static InputStream unpacked(InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file);
        if (beginsWith(in, ZIP)) {
            throw new IOException("it is a zip archive; unpack it first");
        }
        return beginsWith(in, GZIP) ? new GZIPInputStream(in) : in;
    }

    private static boolean beginsWith(InputStream in, byte[] start) throws IOException {
        in.mark(start.length);
        byte[] first = in.readNBytes(start.length);
        in.reset();
        return Arrays.equals(first, start);
    }
}
