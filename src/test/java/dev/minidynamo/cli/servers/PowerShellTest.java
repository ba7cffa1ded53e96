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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.DigestUtils;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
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

    @ParameterizedTest
    @CsvSource({
        "17.0.2, 0, test, MVN_JDK=answer MVN_CMD",
        "17.0.2, 2, test -V, answer MVN_ERROR=no JDK",
        "17.0.2, 2, --version, MVN_CMD",
        "17.0.2, 2, -t my.xml test, MVN_CMD",
        "11.0.2, 0, test, MVN_JDK=answer MVN_JAVA=answer MVN_CMD",
        "1.8.0_402, 1, test, Your default Java is too old .* MVN_ERROR=old Java"
    })
    void theWrapperForWindowsWorksInAnyFolderAndChoosesItsJava(
            String version, int statusOfSearch, String arguments, String expected)
            throws IOException {
        Path project = folder.resolve("O'Brien [1] $x");
        Files.createDirectories(project.resolve(".mvn/wrapper"));
        Path wrapper = Files.copy(Path.of("mvnw.cmd"), project.resolve("mvnw.cmd"));
        Files.writeString(
                project.resolve(".mvn/wrapper/maven-wrapper.properties"),
                "distributionUrl=m-bin.zip");
        String hash = DigestUtils.md5DigestAsHex("m-bin.zip".getBytes(StandardCharsets.UTF_8));
        Path maven = Files.createDirectories(project.resolve("wrapper/dists/m/" + hash));
        Files.writeString(
                folder.resolve("java"),
                """
                #!/bin/sh
                [ "$1" != -version ] || { echo 'openjdk version "%s"' >&2; exit; }
                echo answer
                exit %d
                """
                        .formatted(version, statusOfSearch));
        UnaryOperator<String> expanded =
                text -> text.replace("%~dp0", project + "/").replace("%~f0", wrapper.toString());
        // Does what the batch part of mvnw.cmd does: sets its variables, and runs its command.
        List<String> commands = new ArrayList<>();
        commands.add("$env:JAVA25_HOME = ''");
        commands.add(
                "$env:JAVA_HOME = $env:MVNW_REPOURL = ''; $env:__MVNW_ARG0_NAME__ = 'mvnw.cmd'");
        commands.add("$env:MAVEN_USER_HOME = " + WINDOWS.quoted(project.toString()));
        assertThat(found("@SET (\\w+)=%\\*", wrapper)).containsExactly("__MVNW_ARGS__");
        commands.add("$env:__MVNW_ARGS__ = '" + arguments + "'");
        found("@SET \"(\\w+=.*)\"", wrapper)
                .map(line -> expanded.apply(line).split("=", 2))
                .forEach(set -> commands.add("$env:" + set[0] + " = " + WINDOWS.quoted(set[1])));
        found("`powershell -noprofile \"(.*)\"`", wrapper).map(expanded).forEach(commands::add);
        // Like the batch part of mvnw.cmd, the test reads only the output of the script.
        Files.write(folder.resolve("batch.ps1"), commands);

        assertThat(String.join(" ", inPowerShell(List.of("./batch.ps1", "exit 0"))))
                .matches(
                        expected.replace(
                                "MVN_CMD", Pattern.quote("MVN_CMD=" + maven + "/bin/mvn.cmd")));
    }

    /**
     * cmd.exe inserts the arguments before it parses a block, so the closing parenthesis in an
     * argument such as {@code interval(100ms)} would end the block.
     */
    @Test
    void theWrapperForWindowsUsesItsArgumentsOutsideOfBlocks() throws IOException {
        assertThat(found("(.*%\\*.*)", Path.of("mvnw.cmd")))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).startsWith("@").doesNotContain("("));
    }

    /** Otherwise a variable such as {@code JAVA_HOME} would stay changed in the user's cmd.exe. */
    @Test
    void theWrapperForWindowsSetsOnlyLocalVariables() throws IOException {
        assertThat(found("(?m)^(@(?!REM).*)", Path.of("mvnw.cmd")))
                .startsWith("@SETLOCAL")
                .noneMatch(line -> line.contains("ENDLOCAL"));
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
