package dev.minidynamo.dashboard.question;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;

/**
 * A question before an action. If the user agrees, the page sends the request again with the field
 * {@code confirm}.
 *
 * @param key the key that follows the title, as in "Delete lunch?"; null if there is none
 * @param action the label of the button that agrees, such as "Kill n2"
 */
public record Question(String title, @Nullable String key, String text, String action)
        implements Serializable {}
