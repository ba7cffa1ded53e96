package dev.minidynamo.api;

/** The R, W and mode with which requests are sent. */
public record QuorumSetting(int r, int w, String mode) {

    public boolean isStrict() {
        return mode.equals("strict");
    }

    /** Returns a text such as "R=1, W=3" or "strict R=2, W=2". */
    public String label() {
        return (isStrict() ? "strict " : "") + "R=" + r + ", W=" + w;
    }
}
