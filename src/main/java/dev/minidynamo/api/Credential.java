package dev.minidynamo.api;

/** The two credentials of a cluster, with the words in which users are asked for them. */
public enum Credential {
    SECRET("the secret", "DYNAMO_SECRET"),
    API_TOKEN("the API token", "DYNAMO_API_TOKEN");

    private final String words;
    private final String variable;

    Credential(String words, String variable) {
        this.words = words;
        this.variable = variable;
    }

    /** Returns the environment variable from which servers and commands read this credential. */
    public String variable() {
        return variable;
    }

    /** Returns the header that sends this credential, for a shell to expand. */
    public String header() {
        return "Authorization: Bearer $" + variable;
    }

    /** Returns the advice for a request that lacks this credential or has a wrong one. */
    public String demand() {
        return "this path requires " + words + "; send it in the header " + header();
    }
}
