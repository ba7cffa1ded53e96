package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A file of keys with 24 bytes and values with 100, as an export writes it, and the commands for
 * it.
 */
public record KeyFile(Path path, int keys) {

    private static final int VALUE_BYTES = 100;

    public static KeyFile write(Path folder, int keys) throws IOException {
        KeyFile file = new KeyFile(folder.resolve("keys-" + keys + ".jsonl"), keys);
        try (BufferedWriter lines = Files.newBufferedWriter(file.path)) {
            for (int i = 0; i < keys; i++) {
                lines.write("{\"key\":\"%s\",\"value\":\"%s\"}\n".formatted(key(i), value(i)));
            }
        }
        return file;
    }

    public static String key(int number) {
        return "file%020d".formatted(number);
    }

    public static String value(int number) {
        byte[] bytes = new byte[VALUE_BYTES / 2];
        new SplittableRandom(number).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public Process beginImport(String url) throws IOException {
        return begin("import", "--url=" + url, path.toString());
    }

    /** Imports the file, and returns the seconds that the command took. */
    public double importTo(String url) throws IOException, InterruptedException {
        long start = System.nanoTime();
        finish(beginImport(url));
        return (System.nanoTime() - start) / 1e9;
    }

    /** Exports the keys, checks that the result equals the file, and returns the seconds. */
    public double exportFrom(String url) throws IOException, InterruptedException {
        Path copy = path.resolveSibling("export.jsonl");
        long start = System.nanoTime();
        finish(begin("export", "--url=" + url, "--prefix=file", copy.toString()));
        double seconds = (System.nanoTime() - start) / 1e9;
        assertThat(Files.mismatch(path, copy)).as("the first byte that differs").isEqualTo(-1);
        return seconds;
    }

    private static Process begin(String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(RealProcess.java(), "-jar", RealProcess.jar().toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** Waits for a command, which has to succeed. */
    public static void finish(Process command) throws IOException, InterruptedException {
        String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(command.waitFor()).as(output).isZero();
    }
}
