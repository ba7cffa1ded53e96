import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.JavaFormatterOptions.Style;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Checks the format of all Java files. With the argument {@code write}, it formats them. */
class Format {

    private static final Formatter FORMATTER =
            new Formatter(JavaFormatterOptions.builder().style(Style.AOSP).build());

    public static void main(String[] args) throws IOException {
        boolean write = args[0].equals("write");
        List<Path> files;
        try (var all = Stream.concat(Files.walk(Path.of("src")), Files.walk(Path.of("course")))) {
            files = all.filter(file -> file.toString().endsWith(".java")).toList();
        }
        List<Path> wrong =
                files.parallelStream().filter(file -> !isFormatted(file, write)).toList();
        if (!wrong.isEmpty()) {
            wrong.forEach(file -> System.err.println("Not formatted: " + file));
            System.err.println("To format them, run: ./mvnw -Pchecks validate -Dformat=write");
            System.exit(1);
        }
    }

    /** Whether the file is formatted. With {@code write}, formats the file and returns true. */
    private static boolean isFormatted(Path file, boolean write) {
        try {
            String source = Files.readString(file);
            String formatted = FORMATTER.formatSourceAndFixImports(source);
            if (write && !formatted.equals(source)) {
                Files.writeString(file, formatted);
            }
            return write || formatted.equals(source);
        } catch (IOException | FormatterException e) {
            throw new IllegalStateException(file + " cannot be formatted", e);
        }
    }
}
