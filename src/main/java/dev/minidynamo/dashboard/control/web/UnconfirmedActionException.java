package dev.minidynamo.dashboard.control.web;

import dev.minidynamo.dashboard.question.Question;

import org.springframework.util.StringUtils;

/** A page has asked for an action whose consequences the user must confirm first. */
final class UnconfirmedActionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final Question question;

    UnconfirmedActionException(String title, String text, String action) {
        super(title);
        this.question = new Question(title, null, text, StringUtils.capitalize(action));
    }
}
