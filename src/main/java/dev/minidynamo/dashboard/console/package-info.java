/**
 * Sends one request for a key ({@code ExplainedRequest}), and explains the response ({@code
 * ResponseExplainer}). The rest of the package is the console of the dashboard.
 */
@NullMarked
package dev.minidynamo.dashboard.console;

import org.jspecify.annotations.NullMarked;
