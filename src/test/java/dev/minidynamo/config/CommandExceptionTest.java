package dev.minidynamo.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.minidynamo.server.runtime.FileDisk;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class CommandExceptionTest {

    @TempDir private Path folder;

    private String causeOfOpening(Path data) {
        return CommandException.cause(
                catchThrowableOfType(IOException.class, () -> FileDisk.open(data)));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    void aLinkToADiskThatIsNotMountedIsNamedWithItsTarget() throws Exception {
        Path target = folder.resolve("usb/data");
        Path link = Files.createSymbolicLink(folder.resolve("data"), target);
        assertThat(causeOfOpening(link.resolve("n1")))
                .isEqualTo(link + " is a link to " + target + ", which does not exist");
    }

    @Test
    void aFileInThePlaceOfTheFolderIsCalledAFile() throws Exception {
        Path file = Files.createFile(folder.resolve("data"));
        assertThat(causeOfOpening(file)).isEqualTo("it is a file, not a folder");
    }
}
