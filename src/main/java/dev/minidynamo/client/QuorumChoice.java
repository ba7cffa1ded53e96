package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** The R, W and mode of some requests. Null stands for the default of the nodes. */
public record QuorumChoice(@Nullable Integer r, @Nullable Integer w, @Nullable String mode) {

    public static final QuorumChoice DEFAULT = new QuorumChoice(null, null, null);
    public static final QuorumChoice SLOPPY = new QuorumChoice(null, null, "sloppy");
    public static final QuorumChoice STRICT = new QuorumChoice(null, null, "strict");

    public KeyQuery forRead() {
        return KeyQuery.NONE.r(Objects.toString(r, null)).mode(mode);
    }

    public KeyQuery forWrite() {
        return KeyQuery.NONE.w(Objects.toString(w, null)).mode(mode);
    }
}
