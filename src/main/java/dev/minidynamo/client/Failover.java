package dev.minidynamo.client;

import dev.minidynamo.api.KeyHeaders;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Repeats the requests of a client as {@link RetryRule} decides, and remembers which server to ask
 * first, and how fast the link to the cluster is. Several threads may use it.
 */
public final class Failover {

    public static final String NO_NODE_ANSWERED = "no node answered";

    private final ClientRuntime runtime;
    private final Supplier<List<Server>> servers;
    private final Duration timeout;
    private final int maxAttempts;

    /** The server that is asked first; null before the first attempt. */
    private volatile @Nullable Server preferred;

    /**
     * Whether any server has answered yet. Until one has, the address is probably wrong, so each
     * server is asked only once.
     */
    private volatile boolean anyAnswered;

    private volatile boolean sloppyAnswer;

    private volatile LinkEstimate link = LinkEstimate.FAST;

    Failover(
            ClientRuntime runtime,
            Supplier<List<Server>> servers,
            Duration timeout,
            int maxAttempts) {
        this.runtime = runtime;
        this.servers = servers;
        this.timeout = timeout;
        this.maxAttempts = maxAttempts;
    }

    public LinkEstimate link() {
        return link;
    }

    boolean hasSeveralServers() {
        return servers.get().size() > 1;
    }

    /** Makes one attempt; throws an exception only if nothing can have been written. */
    public interface Sender {
        Attempt sendTo(Server server) throws IOException;
    }

    /**
     * Makes attempts until {@link RetryRule} ends them, and returns the answer to the last attempt.
     * Throws a {@link ClientException} if that attempt got no answer.
     */
    ServerAnswer untilDone(Sender sender) {
        Attempts attempts = new Attempts();
        Attempt last = attempts.send(sender);
        boolean earlierMayBeStored = false;
        while (attempts.repeatsAfter(last)) {
            earlierMayBeStored |= last.mayBeStored();
            last = attempts.send(sender);
        }
        ServerAnswer answer = last.answer();
        boolean indeterminate = earlierMayBeStored || last.result() == Attempt.Result.UNANSWERED;
        if (answer == null) {
            throw indeterminate
                    ? new ClientException(
                            ClientException.Kind.INDETERMINATE,
                            attempts.noAnswer().sentence() + " The write may have been stored")
                    : attempts.noAnswer();
        }
        return indeterminate && !answer.ok() ? answer.asIndeterminate(earlierMayBeStored) : answer;
    }

    /** Whether a server has called any of its answers sloppy. */
    public boolean hasSloppyAnswer() {
        return sloppyAnswer;
    }

    public Attempts newAttempts() {
        return new Attempts();
    }

    /** The attempts for one request or batch. */
    public final class Attempts {

        /** The servers in the order in which they are asked; the first gets the next attempt. */
        private final List<Server> inOrder = new ArrayList<>();

        private final Map<Server, String> problems = new LinkedHashMap<>();
        private RetryRule.Failures failures = RetryRule.Failures.NONE;

        private Attempts() {}

        public Attempt send(Sender sender) {
            if (failures.servers() == 0) {
                inOrder.clear();
                inOrder.addAll(servers.get());
                Collections.rotate(inOrder, -Math.max(0, inOrder.indexOf(preferred)));
            }
            if (inOrder.isEmpty()) {
                return Attempt.unreachable("");
            }
            Server server = inOrder.getFirst();
            Attempt attempt;
            try {
                attempt = sender.sendTo(server);
            } catch (IOException e) {
                attempt = Attempt.unreachable(ClientException.reasonOf(e));
            }
            if (attempt.answer() == null) {
                problems.put(server, server.name() + " (" + attempt.problem() + ")");
            } else {
                anyAnswered = true;
                if ("sloppy".equals(attempt.answer().header(KeyHeaders.CONSISTENCY))) {
                    sloppyAnswer = true;
                }
            }
            return attempt;
        }

        /** Waits for as long as is necessary, and returns whether another attempt follows. */
        public boolean repeatsAfter(Attempt attempt) {
            RetryRule rule =
                    new RetryRule(
                            inOrder.size(), anyAnswered ? maxAttempts : 1, timeout.toMillis());
            RetryRule.Decision decision;
            synchronized (Failover.this) {
                decision = rule.decide(attempt, failures, link);
                link = decision.link();
            }
            failures = decision.failures();
            // After a request has failed for good, the next request begins at another server.
            boolean staysAtServer =
                    decision.step() == RetryRule.Step.SAME_SERVER
                            || attempt.result() == Attempt.Result.ANSWERED;
            Collections.rotate(inOrder, staysAtServer ? 0 : -1);
            preferred = inOrder.isEmpty() ? null : inOrder.getFirst();
            runtime.sleep(decision.waitMillis());
            return decision.step() != RetryRule.Step.END;
        }

        public ClientException noAnswer() {
            return new ClientException(
                    ClientException.Kind.UNREACHABLE,
                    NO_NODE_ANSWERED
                            + (problems.isEmpty()
                                    ? ""
                                    : ": " + String.join(", ", problems.values())));
        }
    }
}
