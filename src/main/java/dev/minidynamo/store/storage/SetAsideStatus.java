package dev.minidynamo.store.storage;

/**
 * What the {@link SetAsideFolder} of a node holds.
 *
 * @param folder its path on the machine of the node
 */
public record SetAsideStatus(long values, String folder) {

    public static final SetAsideStatus NONE = new SetAsideStatus(0, "");

    /** Returns the command that prints the values. */
    public String command() {
        boolean plain = folder.chars().allMatch(SetAsideStatus::needsNoQuotes);
        return "mini-dynamo export --partial --data-dir=" + (plain ? folder : "\"" + folder + "\"");
    }

    private static boolean needsNoQuotes(int c) {
        boolean letter = (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
        return letter || "0123456789/._-".indexOf(c) >= 0;
    }

    /** Returns sentences for the operator. The last one ends with the command. */
    public String notice() {
        return values
                + (values == 1 ? " old value is" : " old values are")
                + " set aside, because a peer has reported deletes that this node had missed (see"
                + " docs/emergencies.md). If keys are missing, look for them with: "
                + command();
    }
}
