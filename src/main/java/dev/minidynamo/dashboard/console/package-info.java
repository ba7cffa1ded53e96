/** The console of the dashboard: sends one request for a key, and explains the answer. */
@NullMarked
package dev.minidynamo.dashboard.console;

import org.jspecify.annotations.NullMarked;
