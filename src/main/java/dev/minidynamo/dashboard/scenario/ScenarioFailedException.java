package dev.minidynamo.dashboard.scenario;

/**
 * Thrown if a scenario does not have the expected result, or cannot run on this cluster. The
 * message is a sentence for users.
 */
final class ScenarioFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ScenarioFailedException(String sentence) {
        super(sentence);
    }
}
