package dev.minidynamo.client;

/** Recognises the servers of older releases, which do not say what they are. */
final class OldServerGuesses {

    private OldServerGuesses() {}

    /** Every old dashboard sends this policy for its pages, and no node does. */
    static boolean isDashboard(NodeClient.Response response) {
        String policy = response.header("Content-Security-Policy");
        return policy != null && policy.startsWith("default-src 'none'; script-src 'self'");
    }

    /**
     * Only these words distinguish the 400 with which a release before 1.3.0 refuses a condition.
     */
    static boolean lacksConditions(NodeClient.Response response) {
        return response.status() == 400
                && response.detail().startsWith("conditional writes are not ");
    }
}
