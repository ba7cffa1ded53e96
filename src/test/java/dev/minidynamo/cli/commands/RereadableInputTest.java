package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.importer.ImportTrials.RestUnknownException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;

class RereadableInputTest {

    @Test
    void aLargePipeIsKeptUpToTheLimit() throws IOException {
        RereadableInput pipe =
                new RereadableInput("-", new ByteArrayInputStream(new byte[9 << 20]), false);
        pipe.first().skipNBytes(9 << 20);
        InputStream kept = pipe.forTrials().open();
        kept.skipNBytes(8 << 20);
        assertThatThrownBy(kept::read).isInstanceOf(RestUnknownException.class);
    }

    @Test
    @Tag("slow")
    void aPipeThatStaysOpenIsNotAwaited() throws IOException {
        try (PipedOutputStream producer = new PipedOutputStream()) {
            RereadableInput pipe = new RereadableInput("-", new PipedInputStream(producer), false);
            producer.write(7);
            InputStream kept = pipe.forTrials().open();
            assertThat(kept.read()).isEqualTo(7);
            assertThatThrownBy(kept::read).isInstanceOf(RestUnknownException.class);
        }
    }
}
