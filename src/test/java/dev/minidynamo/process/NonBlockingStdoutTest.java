package dev.minidynamo.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;

/** What a program can print while nobody reads it. */
@Timeout(30)
class NonBlockingStdoutTest {

    private final CountDownLatch released = new CountDownLatch(1);
    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();

    /** A terminal that accepts nothing until it is released. */
    private final OutputStream frozen =
            new OutputStream() {
                @Override
                public void write(int single) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void write(byte[] bytes) throws IOException {
                    try {
                        released.await();
                        shown.write(bytes);
                    } catch (InterruptedException e) {
                        throw new IOException(e);
                    }
                }
            };

    @AfterEach
    void release() {
        released.countDown();
    }

    private static void print(NonBlockingStdout output, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        output.write(bytes, 0, bytes.length);
    }

    @Test
    void aWriteReturnsAfterTheTerminalHasIt() {
        print(new NonBlockingStdout(shown, "test"), "one\n");
        assertThat(shown).hasToString("one\n");
    }

    @Test
    void aFrozenTerminalBlocksNoThreadAndGetsAllOutputLater() {
        NonBlockingStdout output = new NonBlockingStdout(frozen, "test");
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < 1000; i++) {
            all.append(i).append('\n');
            print(output, i + "\n");
        }
        assertThat(shown.size()).isZero();
        release();
        await().untilAsserted(() -> assertThat(shown).hasToString(all.toString()));
        print(output, "next");
        assertThat(shown).hasToString(all + "next");
    }

    @Test
    void outputBeyondTheLimitIsDroppedWithANote() {
        NonBlockingStdout output = new NonBlockingStdout(frozen, "test");
        String line = "x".repeat(999) + "\n";
        int kept = NonBlockingStdout.MAX_WAITING_BYTES / line.length();
        for (int i = 0; i < kept + 5; i++) {
            print(output, line);
        }
        release();
        await().untilAsserted(() ->
                assertThat(shown.toString(StandardCharsets.US_ASCII))
                        .hasSizeGreaterThan(kept * line.length())
                        .endsWith(
                                "\n(5,000 bytes of output are missing here.)"
                                        + System.lineSeparator()));
        print(output, "next");
        assertThat(shown.toString(StandardCharsets.US_ASCII)).endsWith("\nnext");
    }
}
