/** The question that a page shows before an action that the user must confirm. */
@NullMarked
package dev.minidynamo.dashboard.question;

import org.jspecify.annotations.NullMarked;
