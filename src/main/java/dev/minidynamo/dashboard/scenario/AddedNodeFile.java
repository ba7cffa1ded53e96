package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.config.Settings;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Remembers the node that a scenario has added, so that the page can tell the user where the node
 * came from if the scenario ends without removing it. The name is kept in a file, because adding a
 * node is the only change by a scenario that neither expires nor ends with the nodes' processes.
 */
@Component
final class AddedNodeFile {

    private static final Logger LOG = LoggerFactory.getLogger(AddedNodeFile.class);

    private final Path file;
    private String node = "";

    @Autowired
    AddedNodeFile(Settings settings) {
        this(Path.of(Objects.requireNonNullElse(settings.dataDir(), "data")));
    }

    /** {@code folder} is the folder above the data folders of the nodes. */
    AddedNodeFile(Path folder) {
        this.file = folder.resolve(".scenario-node");
        try {
            if (Files.exists(file)) {
                node = Files.readString(file).strip();
            }
        } catch (IOException e) {
            LOG.warn("{} could not be read: {}", file, e.toString());
        }
    }

    /** Returns the name of the node, or an empty text. */
    synchronized String node() {
        return node;
    }

    synchronized void remember(String added) {
        node = added;
        try {
            Files.writeString(file, added);
        } catch (IOException e) {
            LOG.warn("{} could not be written: {}", file, e.toString());
        }
    }

    synchronized void forget() {
        node = "";
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("{} could not be deleted: {}", file, e.toString());
        }
    }
}
