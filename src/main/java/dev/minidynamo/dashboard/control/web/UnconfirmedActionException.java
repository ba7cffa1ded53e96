package dev.minidynamo.dashboard.control.web;

import org.springframework.util.StringUtils;

import java.io.Serializable;

/** A page has asked for an action whose consequences the user must confirm first. */
final class UnconfirmedActionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The question to the user; {@code action} is the label of its button, such as "Kill n2". */
    public record Question(String title, String text, String action) implements Serializable {}

    final Question question;

    UnconfirmedActionException(String title, String text, String action) {
        super(title);
        this.question = new Question(title, text, StringUtils.capitalize(action));
    }
}
