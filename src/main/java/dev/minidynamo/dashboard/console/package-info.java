/**
 * The console of the dashboard: sends one request for a key, and explains the response ({@code
 * ResponseExplainer}).
 */
@NullMarked
package dev.minidynamo.dashboard.console;

import org.jspecify.annotations.NullMarked;
