package dev.minidynamo.server.runtime;

import java.io.IOException;

/** Thrown if another process has locked the data directory. */
public final class DataDirectoryInUseException extends IOException {

    private static final long serialVersionUID = 1L;

    public DataDirectoryInUseException(String message) {
        super(message);
    }
}
