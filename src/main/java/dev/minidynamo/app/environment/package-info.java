/**
 * The steps that change Spring's environment before a server creates its beans. {@link
 * EnvironmentSteps} lists them in their order, and says which source wins for a setting.
 */
@NullMarked
package dev.minidynamo.app.environment;

import org.jspecify.annotations.NullMarked;
