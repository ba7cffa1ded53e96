package dev.minidynamo.api;

/** The two credentials of a cluster, with the words in which users are asked for them. */
public enum Credential {
    SECRET("the secret", "DYNAMO_SECRET", "dynamo.secret"),
    API_TOKEN("the API token", "DYNAMO_API_TOKEN", "dynamo.api-token");

    private final String words;
    private final String variable;
    private final String property;

    Credential(String words, String variable, String property) {
        this.words = words;
        this.variable = variable;
        this.property = property;
    }

    /** Returns the environment variable from which servers and commands read this credential. */
    public String variable() {
        return variable;
    }

    /** Returns the name of the setting, which is also that of a file with this credential. */
    public String property() {
        return property;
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
