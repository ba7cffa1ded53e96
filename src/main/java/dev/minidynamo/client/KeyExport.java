package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * One export, by the command or the dashboard: a line with an {@link ExportRecord} for each key.
 */
public final class KeyExport {

    /** Ends an export that has failed. It is not JSON, so no reader takes the file for complete. */
    public static final String BROKEN_OFF = "INCOMPLETE: the export broke off here.\n";

    /** Windows PowerShell decodes a program's output by a code page, which only ASCII survives. */
    private static final ObjectWriter ASCII =
            JsonMapper.shared().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private final ClusterReader cluster;
    private final Consumer<byte[]> output;
    private boolean begun;

    /**
     * @param output receives each line with its line end, on the thread that runs the export
     */
    public KeyExport(ClusterReader cluster, Consumer<byte[]> output) {
        this.cluster = cluster;
        this.output = output;
    }

    /**
     * Writes the keys that begin with a prefix, in key order. If it fails after the first line, it
     * writes {@link #BROKEN_OFF} before it throws.
     *
     * @param prefix percent-encoded
     */
    public void run(String prefix) throws InterruptedException {
        try (OrderedExecutor<@Nullable ExportRecord> lines = new OrderedExecutor<>(this::write)) {
            KeyLister.forEach(cluster, prefix, key -> lines.submit(key, () -> read(key)));
            lines.finish();
        } catch (RuntimeException | InterruptedException failure) {
            if (begun) {
                output.accept(BROKEN_OFF.getBytes(StandardCharsets.US_ASCII));
            }
            throw failure;
        }
    }

    /** Reads a key; returns null if it no longer exists. */
    private @Nullable ExportRecord read(String key) throws InterruptedException {
        ClusterReader.Answer answer = cluster.read("/kv?key=" + key);
        return switch (answer.http().status()) {
            case HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_MULT_CHOICE ->
                    ExportRecord.of(key, answer.http());
            case HttpURLConnection.HTTP_NOT_FOUND -> null;
            default -> throw answer.failure();
        };
    }

    private void write(@Nullable ExportRecord line) {
        if (line != null) {
            begun = true;
            String text = ASCII.writeValueAsString(line) + "\n";
            output.accept(text.getBytes(StandardCharsets.US_ASCII));
        }
    }
}
