package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.ExternalProgram;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the manual tells an operator to type. */
public final class ManualCommands {

    private ManualCommands() {}

    /** The block that is marked so. */
    public static String block(String mark) throws IOException {
        Matcher block =
                Pattern.compile("(?s)```" + mark + "\n(.*?)```")
                        .matcher(
                                Files.readString(Path.of("docs/operating.md"))
                                        + Files.readString(Path.of("docs/emergencies.md"))
                                        + Files.readString(Path.of("deploy/README.md")));
        assertThat(block.find()).as(mark).isTrue();
        return block.group(1);
    }

    /** Types it into a shell that knows the Java of the tests. */
    public static void type(Path where, String script) throws Exception {
        ExternalProgram.SHELL.require();
        if (script.contains("curl ")) {
            ExternalProgram.CURL.require();
        }
        ProcessBuilder builder =
                new ProcessBuilder("/bin/sh", "-ec", script)
                        .directory(where.toFile())
                        .redirectErrorStream(true);
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        builder.environment().put("PATH", bin + ":" + System.getenv("PATH"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
    }
}
