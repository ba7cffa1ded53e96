package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.ExternalProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the manual tells an operator to type. */
public final class ManualCommands {

    private ManualCommands() {}

    /** Returns the code block of the manual whose opening fence has this mark, such as "sh tls". */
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

    /** A command of a {@code console} block, without its prompt, and the output shown below it. */
    public record Step(String command, String output) {}

    /** Splits a {@code console} block at its prompts. */
    public static List<Step> steps(String block) {
        assertThat(block).startsWith("$ ");
        return Stream.of(block.split("(?m)^\\$ "))
                .skip(1)
                .map(step -> step.split("\n", 2))
                .map(parts -> new Step(parts[0], parts[1].strip()))
                .toList();
    }

    /** Returns a regular expression for a text of the manual, in which "…" stands for any text. */
    public static String pattern(String shown, String anyText) {
        return Stream.of(shown.split("\\s*…\\s*", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(anyText));
    }

    /** Asserts that a command has printed what the manual shows. */
    public static void assertPrinted(Step step, String printed) {
        assertThat(printed.replace("\r", "").strip())
                .as(step.command())
                .matches(pattern(step.output(), "(?s:.*?)"));
    }

    /**
     * Runs a test's own script in a shell that knows the Java of the tests. The commands of the
     * manual belong into a {@link ManualShell}.
     */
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
