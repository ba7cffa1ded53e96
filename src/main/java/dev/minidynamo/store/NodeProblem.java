package dev.minidynamo.store;

/**
 * A lasting failure of a node, which its log and its health report.
 *
 * @param subject what fails, such as {@code disk space}; a node has one problem for each subject
 * @param text sentences for the operator. The first may begin in lower case, with a file name.
 */
public record NodeProblem(String subject, String text) {

    /** The subject if the folders of two members have different histories. */
    public static final String FOLDER = "folder history";

    /** The subject if the folders of two members belong to different clusters. */
    public static final String CLUSTER = "cluster id";

    /** The subject if other members refuse the secret of this node. */
    public static final String SECRET = "secret";

    /** The subject if {@code nodes.json} is refused. */
    public static final String NODES_FILE = "nodes.json";

    /** The subject if a change of the ring that needs no command is refused again and again. */
    public static final String RING_CHANGE = "ring change";

    /** The subject if the other members send their requests for this node to another address. */
    public static final String ADDRESS = "address";

    /** The subject if this node refuses a member, because its file has another address for it. */
    public static final String LISTED_ADDRESS = "listed address";

    /** The subject if this node reaches other members, but none of them reaches it. */
    public static final String UNREACHED = "unreached";

    /** The subject if a new machine cannot catch up, because members use the old address. */
    public static final String REPLACEMENT = "replacement";

    /** The subject if the memory for keys is full or nearly full. */
    public static final String MEMORY = "memory";

    /** The subject if the node coordinates no writes, because its clock is ahead. */
    public static final String CLOCK = "clock";

    /** The subject if the disk is full. */
    public static final String DISK_SPACE = "disk space";

    /** The subject if a write to the disk does not end. */
    public static final String DISK_HANGS = "disk speed";

    /** The subject if the snapshot of the index cannot be written. */
    public static final String SNAPSHOT = "snapshot";

    /** The subject if old values cannot be set aside. */
    public static final String SETTING_ASIDE = "setting aside";

    /** The subject if this node is not a member of the ring. */
    public static final String MEMBERSHIP = "membership";

    /** The subject if this node reaches too few nodes for a quorum. */
    public static final String QUORUM = "quorum";

    /** The subject if this node makes no progress in catching up. */
    public static final String CATCHING_UP = "catching up";

    /** The subject if copies cannot be handed over to their new owners. */
    public static final String HANDOVER = "handover";

    /** The subject if writes can fail, because no more hints can be stored. */
    public static final String HINT_LIMIT = "hint limit";

    /** With the name of a peer, the subject if that peer keeps a different ring. */
    public static final String RING_OF = "ring of ";

    /** With the name of a peer, the subject if the comparisons with that peer fail. */
    public static final String ANTI_ENTROPY_WITH = "anti-entropy with ";

    /** With the name of a peer, the subject if hints cannot be delivered to that peer. */
    public static final String HINTS_FOR = "hints for ";
}
