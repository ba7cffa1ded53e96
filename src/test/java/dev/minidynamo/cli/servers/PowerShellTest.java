package dev.minidynamo.cli.servers;

import static dev.minidynamo.config.OperatingSystem.WINDOWS;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.config.MavenAdvice;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Pastes commands into PowerShell. The programs are stand-ins that print their arguments. */
@Tag("slow")
class PowerShellTest {
    private static final String STAND_IN =
            """
            #!/bin/sh
            name=${0##*/}
            printf '<%s>' "${name%.*}" $DYNAMO_ORIGINS "$@"
            echo
            """;

    @TempDir private Path folder;

    @BeforeEach
    void writeTheStandIns() throws IOException {
        ExternalProgram.SHELL.require();
        for (String name : List.of("mvnw", "mvnw.cmd", "curl", "curl.exe", "java", "docker")) {
            Path program = Files.writeString(folder.resolve(name), STAND_IN);
            assertThat(program.toFile().setExecutable(true)).isTrue();
        }
    }

    @Test
    void eachCommandOfTheReadmeHasAFormForPowerShell() throws IOException {
        Path readme = Path.of("README.md");
        List<String> usual = blocks("sh|bash", readme);
        List<String> pasted = new ArrayList<>(blocks("powershell", readme));
        // In Windows PowerShell, "curl" is another program.
        assertThat(pasted).noneMatch(line -> line.startsWith("curl "));
        usual.stream().filter(line -> line.matches("(java|docker) .*")).forEach(pasted::add);

        assertThat(inPowerShell(pasted)).isNotEmpty().hasSameElementsAs(inShell(usual));
    }

    /** PowerShell splits an argument such as -Da.b=c, unless it is in quotes. */
    @Test
    void mavenGetsTheSameArgumentsFromBothShells() throws IOException {
        List<Path> pages =
                new ArrayList<>(List.of(Path.of("README.md"), Path.of("CONTRIBUTING.md")));
        try (Stream<Path> docs = Files.list(Path.of("docs"))) {
            docs.filter(page -> page.toString().endsWith(".md")).forEach(pages::add);
        }
        List<String> commands = new ArrayList<>();
        for (Path page : pages) {
            found("`(\\./mvnw\\s[^`]+)`", page)
                    .map(text -> text.replace('\n', ' '))
                    .forEach(commands::add);
            found("(?m)^(\\./mvnw .+)", page).forEach(commands::add);
        }

        assertThat(inPowerShell(commands))
                .hasSizeGreaterThan(10)
                .containsExactlyElementsOf(inShell(commands));
    }

    @Test
    void theAdviceOfTheProgramAndOfTheManualCanBePasted() throws IOException {
        String advice = MavenAdvice.addTo("Use --port=8090.", WINDOWS);
        List<String> commands = new ArrayList<>(List.of(advice.replaceFirst(".*With Maven: ", "")));
        List<String> expected =
                new ArrayList<>(
                        List.of(
                                "<mvnw><spring-boot:run><-Dspring-boot.run.arguments=--port=8090>"));
        for (String word :
                List.of(
                        "owner.id",
                        "Ann's",
                        "Ann’s",
                        "a,b",
                        ",",
                        ";",
                        "@id",
                        "$x y",
                        "-a.b",
                        "007",
                        "C:\\a b.csv")) {
            commands.add("java --key=%1$s %1$s".formatted(WINDOWS.quoted(word)));
            expected.add("<java><--key=%1$s><%1$s>".formatted(word));
        }
        commands.addAll(blocks("powershell", Path.of("docs/cli.md")));
        expected.add("<mvnw><http://127.0.0.1:8000><spring-boot:run>");
        expected.add(
                "<curl><http://127.0.0.1:8000><-X><PUT><http://localhost:9001/kv/user/1><-d>"
                        + "<{\"name\":\"Ann Lee\"}>");

        assertThat(inPowerShell(commands)).containsExactlyElementsOf(expected);
    }

    private static List<String> blocks(String languages, Path page) throws IOException {
        return found("(?s)```(?:" + languages + ")\n(.*?)```", page)
                .flatMap(String::lines)
                .toList();
    }

    private static Stream<String> found(String pattern, Path page) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(page))
                .results()
                .map(match -> match.group(1));
    }

    private List<String> inShell(List<String> commands) throws IOException {
        return run("PATH=$PWD", commands, ExternalProgram.SHELL, "-e");
    }

    private List<String> inPowerShell(List<String> commands) throws IOException {
        return run("$env:PATH = $PWD", commands, ExternalProgram.POWERSHELL, "-NoProfile");
    }

    private List<String> run(
            String setPath, List<String> commands, ExternalProgram shell, String option)
            throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("pasted.ps1"), setPath + "\n" + String.join("\n", commands));
        ProcessBuilder process =
                RealProcess.builder(List.of(shell.require().toString(), option, script.toString()));
        process.environment().put("POWERSHELL_TELEMETRY_OPTOUT", "1");
        return RealProcess.run(process.directory(folder.toFile()), Duration.ofMinutes(1))
                .lines()
                .toList();
    }
}
