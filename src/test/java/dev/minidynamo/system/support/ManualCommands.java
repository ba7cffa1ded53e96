package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.ExternalProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
                                        + Files.readString(Path.of("docs/applications.md"))
                                        + Files.readString(Path.of("docs/cli.md"))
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
                new ProcessBuilder("/bin/sh", "-ec", script).directory(where.toFile());
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        builder.environment().put("PATH", bin + ":" + System.getenv("PATH"));
        builder.environment().put("JAVA_TOOL_OPTIONS", String.join(" ", ClusterPlan.QUICK_START));
        RealProcess.run(builder, Duration.ofMinutes(3));
    }
}
