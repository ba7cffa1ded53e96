package dev.minidynamo.store.storage.state;

import java.io.IOException;

/** Thrown if the data directory holds the data of another node or cluster. */
public final class ForeignDirectoryException extends IOException {

    private static final long serialVersionUID = 1L;

    public ForeignDirectoryException(NodeIdentityFile found, NodeIdentityFile wanted) {
        super(
                "the data directory belongs to "
                        + found
                        + ", not to "
                        + wanted
                        + (found.id().equals(wanted.id())
                                ? "; if it is the right directory, set cluster to \""
                                        + found.cluster()
                                        + "\" in nodes.json or DYNAMO_CLUSTER."
                                : "; give this node its own --data-dir."));
    }
}
