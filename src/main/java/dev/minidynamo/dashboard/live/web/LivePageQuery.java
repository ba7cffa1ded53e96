package dev.minidynamo.dashboard.live.web;

import org.jspecify.annotations.Nullable;

/**
 * What an open page Live shows besides the cluster and its key. Each field may be missing.
 *
 * @param scenario the name of the scenario to show, or an empty text for the list of all scenarios
 * @param answer the id of the console's result, if a replica had not answered yet
 */
record LivePageQuery(@Nullable String scenario, @Nullable String answer) {}
