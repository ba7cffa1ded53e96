package dev.minidynamo.dashboard.console;

import java.util.Locale;

/**
 * Why a request got its response.
 *
 * @param mayBeOld whether a read may have missed the last write
 * @param headline the outcome and its reason
 * @param reason the headline without the outcome
 */
public record ResponseExplanation(
        Outcome outcome, boolean mayBeOld, String headline, String reason) {

    /** What the client has learned. */
    public enum Outcome {
        STORED,
        DELETED,
        FOUND,
        /** A read has missed a write that the dashboard knows of. */
        OLD,
        NOT_FOUND,
        REFUSED,
        /** The write has failed, but may still take effect. */
        UNCERTAIN,
        /** The request could not be sent, or the node did not answer. */
        FAILED;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Creates an explanation that reads the same on every page. */
    public static ResponseExplanation of(Outcome outcome, String text) {
        return new ResponseExplanation(outcome, false, text, text);
    }

    /** Adds to the headline what the user can do next. */
    ResponseExplanation advising(String advice) {
        return new ResponseExplanation(outcome, mayBeOld, headline + " " + advice, reason);
    }
}
