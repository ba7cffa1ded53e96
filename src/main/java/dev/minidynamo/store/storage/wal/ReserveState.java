package dev.minidynamo.store.storage.wal;

/**
 * The state of the {@link DiskSpaceReserve}. In every state but {@link #HAS_ROOM}, a check of the
 * disk is scheduled or under way.
 */
enum ReserveState {
    /** The disk takes all records. */
    HAS_ROOM,
    /** The first check creates the file. All records are accepted meanwhile. */
    CREATING,
    /** Only urgent records are accepted. The first one that the disk refuses gets the reserve. */
    FULL,
    /** Only urgent records are accepted, and the file has been deleted to make room for them. */
    RELEASED;

    enum Event {
        STARTED,
        /** The disk has refused an ordinary write, or a worker has needed the reserve. */
        DISK_FULL,
        URGENT_WRITE_REFUSED,
        /** A check has found room for the reserve and for some records, and the file exists. */
        FOUND_ROOM,
        FOUND_NO_ROOM
    }

    /** Returns the next state. */
    ReserveState after(Event event) {
        return switch (event) {
            case STARTED -> this == HAS_ROOM ? CREATING : this;
            case DISK_FULL, FOUND_NO_ROOM -> this == RELEASED ? RELEASED : FULL;
            case URGENT_WRITE_REFUSED -> RELEASED;
            case FOUND_ROOM -> HAS_ROOM;
        };
    }

    /** Whether ordinary records are refused. */
    boolean isShort() {
        return this == FULL || this == RELEASED;
    }
}
