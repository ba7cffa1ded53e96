/**
 * The settings from flags, environment, {@code application.yaml} and {@code nodes.json}, and the
 * error messages for invalid settings.
 */
@NullMarked
package dev.minidynamo.config;

import org.jspecify.annotations.NullMarked;
