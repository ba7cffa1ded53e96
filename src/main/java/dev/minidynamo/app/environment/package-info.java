/** The steps that change Spring's environment before a server creates its beans. */
@NullMarked
package dev.minidynamo.app.environment;

import org.jspecify.annotations.NullMarked;
