package dev.minidynamo.teaching.course;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

class StudentOutputTest {

    private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    private final StudentOutput output = new StudentOutput(new PrintStream(terminal, true, UTF_8));
    private final PrintStream student = new PrintStream(output, true, UTF_8);

    @Test
    void ofAHiddenRunOnlyItsOwnLastLinesAreKept() {
        student.println("an earlier run");
        output.beginRun(false);
        student.print("Größe\r\nagain\nagain\nagain\nopen");

        assertThat(output.lastLines()).containsExactly("Größe", "again (3 times)", "open");
        assertThat(terminal.size()).isZero();
    }

    @Test
    void ofTheShownRunTheBeginningAppearsAndTheEndIsKept() {
        output.beginRun(true);
        for (int line = 1; line <= 1_000; line++) {
            student.println(line);
        }

        assertThat(terminal.toString(UTF_8).lines())
                .hasSize(StudentOutput.MAX_SHOWN_LINES)
                .startsWith("1");
        assertThat(output.lastLines()).hasSize(StudentOutput.MAX_LAST_LINES).endsWith("1000");
    }

    @Test
    void aLineWithoutEndIsCut() {
        student.print("x".repeat(1_000_000));

        assertThat(output.lastLines())
                .containsExactly("x".repeat(StudentOutput.MAX_LINE_BYTES) + "...");
    }
}
