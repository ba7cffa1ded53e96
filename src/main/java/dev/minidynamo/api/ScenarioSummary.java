package dev.minidynamo.api;

/**
 * An entry of {@code /control/scenarios}.
 *
 * @param name the short name, by which requests and commands choose the scenario
 * @param proves a sentence about what the scenario shows
 */
public record ScenarioSummary(String name, String title, String proves) {}
