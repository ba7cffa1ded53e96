package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.ExternalProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A shell into which a test pastes commands of the manual, unchanged. What a test needs to be
 * different, such as the ports, is set up around the commands.
 *
 * <p>The shell is an interactive zsh, as on macOS, where a {@code #} begins no comment. Without
 * zsh, it is bash.
 */
public final class ManualShell {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The options after {@code -i} keep zsh away from the terminal in which the tests run. */
    private static final List<String> ZSH_OPTIONS =
            List.of("-f", "-i", "--no-monitor", "--no-zle", "--no-prompt-sp", "--no-prompt-cr");

    private final Path folder;
    private final Map<String, String> variables = new HashMap<>();
    private final List<String> curlOptions =
            new ArrayList<>(List.of("silent", "show-error", "noproxy = *"));

    /** A shell that knows the Java of the tests, and runs in this folder. */
    public ManualShell(Path folder) {
        this.folder = folder;
    }

    /** A shell in the cluster's folder, in which curl finds n1 at localhost:9001, and so on. */
    public static ManualShell of(RealCluster cluster) {
        ManualShell shell = new ManualShell(cluster.folder());
        for (String id : cluster.ids()) {
            shell.curlOption(
                    "connect-to = localhost:900%s:127.0.0.1:%d"
                            .formatted(id.substring(1), cluster.port(id)));
        }
        return shell.variable("MINI_DYNAMO_URL", cluster.url("n1"));
    }

    public ManualShell variable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    /** Adds a line to curl's configuration file. */
    public ManualShell curlOption(String line) {
        curlOptions.add(line);
        return this;
    }

    /** Makes a file of the repository available under the same path in the shell's folder. */
    public ManualShell withFile(String path) throws IOException {
        return link(path, Path.of(path));
    }

    /** Makes the jar under test available as {@code target/mini-dynamo.jar}. */
    public ManualShell withJar() throws IOException {
        return link("target/mini-dynamo.jar", RealProcess.jar());
    }

    private ManualShell link(String path, Path file) throws IOException {
        ExternalProgram.SHELL.require();
        Path link = folder.resolve(path);
        Files.createDirectories(link.getParent());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, file.toAbsolutePath());
        return this;
    }

    /** Pastes commands, each of which must succeed, and returns what they have printed. */
    public String paste(String commands) throws IOException {
        ExternalProgram.SHELL.require();
        if (commands.contains("curl ")) {
            ExternalProgram.CURL.require();
        }
        Path input = Files.writeString(folder.resolve("pasted"), "set -e\n" + commands + "\n");
        String output = run(RealProcess.builder(shell()).redirectInput(input.toFile()));
        // An interactive zsh reports a line that it cannot parse, and goes on.
        assertThat(output).as(commands).doesNotContainPattern("(?m)^zsh: ");
        return output;
    }

    private static List<String> shell() {
        if (ExternalProgram.ZSH.find().isEmpty() && !Boolean.getBoolean("requirePrograms")) {
            return List.of(ExternalProgram.BASH.require().toString());
        }
        List<String> command = new ArrayList<>(ZSH_OPTIONS);
        command.addFirst(ExternalProgram.ZSH.require().toString());
        return command;
    }

    /** Runs a command in PowerShell instead, which passes arguments as its version 5.1 does. */
    public String pasteIntoPowerShell(String command) throws IOException {
        link("curl.exe", ExternalProgram.CURL.require());
        Path script =
                Files.writeString(
                        folder.resolve("pasted.ps1"),
                        """
                        $PSNativeCommandArgumentPassing = 'Legacy'
                        $ErrorActionPreference = 'Stop'
                        $env:PATH = $PWD
                        """
                                + command);
        String pwsh = ExternalProgram.POWERSHELL.require().toString();
        variable("POWERSHELL_TELEMETRY_OPTOUT", "1");
        return run(RealProcess.builder(List.of(pwsh, "-NoProfile", script.toString())));
    }

    private String run(ProcessBuilder shell) throws IOException {
        Files.write(folder.resolve(".curlrc"), curlOptions);
        Map<String, String> environment = shell.environment();
        environment.put("CURL_HOME", folder.toAbsolutePath().toString());
        Path java = Path.of(System.getProperty("java.home"), "bin");
        environment.put("PATH", java + ":" + System.getenv("PATH"));
        environment.put("JAVA_TOOL_OPTIONS", String.join(" ", ClusterPlan.QUICK_START));
        environment.putAll(Map.of("PS1", "", "PS2", "", "PROMPT", "", "PROMPT2", ""));
        environment.putAll(variables);
        return RealProcess.run(shell.directory(folder.toFile()), TIMEOUT);
    }
}
