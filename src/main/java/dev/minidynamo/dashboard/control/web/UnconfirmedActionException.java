package dev.minidynamo.dashboard.control.web;

/** A form has asked for an action that would stop all writes, and must confirm it first. */
final class UnconfirmedActionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The beginning of the warning, such as "Without n2". */
    final String after;

    /** The label of the button, such as "kill n2". */
    final String action;

    UnconfirmedActionException(String after, String action) {
        super(action);
        this.after = after;
        this.action = action;
    }
}
