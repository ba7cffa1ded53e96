package dev.minidynamo.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.CommandLineFlags;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the program with arguments, and captures its exit status and its output. */
public abstract class CommandLineFixture {

    protected final StringWriter out = new StringWriter();
    protected final StringWriter err = new StringWriter();

    @TempDir protected Path folder;

    private final InputStream input = System.in;

    /**
     * Gives commands an empty input. The real standard input of a test belongs to the build, and
     * never ends.
     */
    @BeforeEach
    protected void typeNothing() {
        System.setIn(InputStream.nullInputStream());
    }

    @AfterEach
    protected void giveTheInputBack() {
        System.setIn(input);
    }

    protected int run(String... arguments) {
        return runWithErrorsIn(err, arguments);
    }

    /** With {@link #out} as {@code errors}, both outputs are mixed as in a terminal. */
    protected int runWithErrorsIn(StringWriter errors, String... arguments) {
        CommandLine line = MainCommand.commandLine(arguments);
        line.setOut(new PrintWriter(out));
        line.setErr(new PrintWriter(errors));
        return line.execute(CommandLineFlags.normalise(arguments));
    }

    protected String cluster(String address) throws IOException {
        return write("{\"id\":\"n1\",\"addr\":\"%s\"}".formatted(address));
    }

    protected String cluster(String address, String agent) throws IOException {
        return write("{\"id\":\"n1\",\"addr\":\"%s\",\"agent\":\"%s\"}".formatted(address, agent));
    }

    String write(String node) throws IOException {
        Path file = folder.resolve("nodes.json");
        Files.writeString(
                file, "{\"nodes\":[%s],\"vnodes\":1,\"n\":1,\"r\":1,\"w\":1}".formatted(node));
        return "--config=" + file;
    }

    protected void assertOneSentence(String sentence) {
        assertThat(err.toString()).isEqualTo("mini-dynamo: " + sentence + System.lineSeparator());
    }
}
