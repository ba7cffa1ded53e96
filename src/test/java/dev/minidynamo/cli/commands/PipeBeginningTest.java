package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.client.files.ImportTrials.RestUnknownException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;

class PipeBeginningTest {

    @Test
    void aLargePipeIsKeptUpToTheLimit() throws IOException {
        PipeBeginning pipe = new PipeBeginning(new ByteArrayInputStream(new byte[9 << 20]));
        pipe.skipNBytes(9 << 20);
        InputStream kept = pipe.collect().open();
        kept.skipNBytes(8 << 20);
        assertThatThrownBy(kept::read).isInstanceOf(RestUnknownException.class);
    }

    @Test
    @Tag("slow")
    void aPipeThatStaysOpenIsNotAwaited() throws IOException {
        try (PipedOutputStream producer = new PipedOutputStream()) {
            PipeBeginning pipe = new PipeBeginning(new PipedInputStream(producer));
            producer.write(7);
            InputStream kept = pipe.collect().open();
            assertThat(kept.read()).isEqualTo(7);
            assertThatThrownBy(kept::read).isInstanceOf(RestUnknownException.class);
        }
    }
}
