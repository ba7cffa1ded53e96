package dev.minidynamo.client;

/** Sends GET requests to any node of a cluster that answers. Several threads use it at once. */
public interface ClusterReader {

    /** The answer of one of the nodes. */
    interface Answer {

        NodeClient.Response http();

        /** Returns the exception to throw if this is not the expected answer. */
        RuntimeException failure();
    }

    /** Returns the answer, whatever its status; throws an unchecked exception if there is none. */
    Answer read(String path) throws InterruptedException;
}
