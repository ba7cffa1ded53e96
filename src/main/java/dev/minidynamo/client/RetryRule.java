package dev.minidynamo.client;

/**
 * Decides what follows an attempt, for single requests, lists and batches alike.
 *
 * <p>A round asks one server after the other, until a node answers. If none does, or the cluster is
 * unavailable, the round has failed. If an attempt has failed only because it had too little time,
 * or was too large, it is repeated and does not count as a failure.
 */
record RetryRule(int servers, int maxRounds, long timeoutMillis) {

    /**
     * The pause after a failed round, which gives an overloaded or starting node time to recover.
     */
    private static final long ROUND_DELAY_MILLIS = 1_000;

    enum Step {
        END,
        SAME_SERVER,
        NEXT_SERVER
    }

    /**
     * @param rounds the number of rounds that have failed
     * @param servers the number of servers that have not answered in the current round
     */
    record Failures(int rounds, int servers) {

        static final Failures NONE = new Failures(0, 0);
    }

    /**
     * @param waitMillis the pause before the next step, even if that step is to give up. After a
     *     write that got no answer, the pause lasts until that write can no longer overwrite a
     *     later one (P6)
     * @param link the new estimate, which determines the size and the deadline of the next attempt
     */
    record Decision(Step step, long waitMillis, LinkEstimate link, Failures failures) {}

    Decision decide(Attempt attempt, Failures failures, LinkEstimate before) {
        Attempt.Timing timing = attempt.timing();
        LinkEstimate link = before.after(attempt, timeoutMillis);
        long nextAllowed = link.allowedMillis(timing.bytes());
        boolean getsMoreTime = nextAllowed > timing.allowedMillis();
        boolean wasCutShort =
                timing.tookMillis() >= Math.min(timing.allowedMillis(), timeoutMillis)
                        && timing.tookMillis() < nextAllowed;
        return switch (attempt.result()) {
            case ANSWERED -> new Decision(Step.END, 0, link, Failures.NONE);
            case PARTLY_DONE -> new Decision(Step.NEXT_SERVER, 0, link, Failures.NONE);
            case TOO_LARGE -> new Decision(Step.SAME_SERVER, 0, link, failures);
            case LATE ->
                    getsMoreTime
                            ? new Decision(Step.SAME_SERVER, 0, link, failures)
                            : nextRound(0, link, failures);
            case UNAVAILABLE -> nextRound(0, link, failures);
            case UNANSWERED ->
                    wasCutShort && getsMoreTime
                            ? new Decision(
                                    Step.NEXT_SERVER,
                                    timing.openMillis(),
                                    link,
                                    new Failures(failures.rounds, 0))
                            : nextServer(timing.openMillis(), link, failures);
            case UNREACHABLE -> nextServer(0, link, failures);
        };
    }

    private Decision nextServer(long waitMillis, LinkEstimate link, Failures before) {
        Failures failures = new Failures(before.rounds, before.servers + 1);
        return failures.servers < servers
                ? new Decision(Step.NEXT_SERVER, waitMillis, link, failures)
                : nextRound(waitMillis, link, before);
    }

    private Decision nextRound(long waitMillis, LinkEstimate link, Failures before) {
        Failures failures = new Failures(before.rounds + 1, 0);
        return failures.rounds < maxRounds
                ? new Decision(
                        Step.NEXT_SERVER, Math.max(waitMillis, ROUND_DELAY_MILLIS), link, failures)
                : new Decision(Step.END, waitMillis, link, failures);
    }
}
