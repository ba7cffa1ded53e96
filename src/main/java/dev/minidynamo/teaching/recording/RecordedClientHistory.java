package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.LinearizabilityChecker;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Records the requests of clients and their answers, and finds answers that contradict earlier
 * ones.
 */
public final class RecordedClientHistory {

    private final List<String> nodes;
    final Recording.Quorums quorums;
    private final boolean synced;
    private final List<Request> requests = new ArrayList<>();
    private final LinearizabilityChecker all = new LinearizabilityChecker();
    private final LinearizabilityChecker strict = new LinearizabilityChecker();
    private final Set<Key> mayBeForgotten = new HashSet<>();
    private long moment;

    /** The moment of the first power failure. */
    private long powerLost = Long.MAX_VALUE;

    /**
     * A client's request. {@code question} and {@code answer} are the indexes of its messages in
     * the recording.
     */
    public final class Request implements LinearizabilityChecker.Timed {

        public final int node;
        final String client;
        public final int index = requests.size();
        final Key key;
        private final MessageLabel requestLabel;
        final int question;
        private final long began = ++moment;
        private int answer = Recording.NEVER;
        private MessageLabel answerLabel = MessageLabel.SILENCE;
        private String why = "";
        private AnswerExplainer.Background background = AnswerExplainer.Background.NONE;
        private long ended;
        private boolean acceptsOneCopy;

        /** The version that a successful write has got. */
        private @Nullable Version written;

        private Request(String client, int node, Key key, MessageLabel requestLabel, int question) {
            this.client = client;
            this.node = node;
            this.key = key;
            this.requestLabel = requestLabel;
            this.question = question;
        }

        /** Records that this read has asked for {@code r=1} instead of the cluster's R. */
        public void acceptOneCopy() {
            acceptsOneCopy = true;
        }

        @Override
        public long began() {
            return began;
        }

        @Override
        public long ended() {
            return ended;
        }

        /** Returns a short text for the value that the request wrote or read. */
        private String value() {
            String written =
                    requestLabel.label().equals("delete") ? "deleted" : requestLabel.label();
            return requestLabel.kind().equals(MessageLabel.ASK) ? answerLabel.label() : written;
        }
    }

    /**
     * Creates an empty history.
     *
     * @param nodes the names of all nodes
     * @param synced whether nodes sync each write before they acknowledge it. Otherwise, even
     *     strict requests can contradict each other
     */
    public RecordedClientHistory(List<String> nodes, Recording.Quorums quorums, boolean synced) {
        this.nodes = nodes;
        this.quorums = quorums;
        this.synced = synced;
    }

    public RecordedClientHistory(SimClusterSpec spec) {
        this(
                IntStream.range(0, spec.nodes())
                        .mapToObj(i -> SimClusterSpec.id(i).value())
                        .toList(),
                new Recording.Quorums(spec.n(), spec.r(), spec.w(), spec.vnodes()),
                spec.sync() instanceof SyncMode.Always);
    }

    public Request onRequest(int node, Key key, MessageLabel label, int question) {
        return onRequest(ClientObservations.UNNAMED, node, key, label, question);
    }

    Request onRequest(String client, int node, Key key, MessageLabel label, int question) {
        Request request = new Request(client, node, key, label, question);
        requests.add(request);
        return request;
    }

    /**
     * Records that a key may be deleted or expire. Once the nodes have removed its tombstone, a
     * read correctly finds nothing. So reads of this key that find no version are not checked.
     */
    public void mayForget(Key key) {
        mayBeForgotten.add(key);
    }

    public void onAnswer(
            Request request,
            RecordedClientResult answer,
            int message,
            AnswerExplainer.Background background) {
        request.background = background;
        request.why = Objects.requireNonNullElse(answer.why(), "");
        request.ended = ++moment;
        request.answer = message;
        request.answerLabel = answer.words();
        if (request.requestLabel.kind().equals(MessageLabel.WRITE)) {
            request.written = answer.version();
        }
        if (answer.known() && !request.key.toString().startsWith(SimClusterSpec.SIBLINGS)) {
            addTo(all, request, answer);
            if (answer.strict() && synced) {
                addTo(strict, request, answer);
            }
        }
    }

    private void addTo(
            LinearizabilityChecker checker, Request request, RecordedClientResult answer) {
        if (answer.version() != null) {
            checker.ended(request.key, request, answer.version(), request);
        } else if (!mayBeForgotten.contains(request.key)) {
            checker.readNothing(request.key, request);
        }
    }

    void onPowerLost() {
        powerLost = Math.min(powerLost, moment);
    }

    /**
     * Returns the timestamp of the last successful write of a value, or 0 if there is none.
     *
     * @param counts gets the index of the message with a write's answer
     */
    long lastTimestampOf(HeldValue value, IntPredicate counts) {
        for (Request request : requests.reversed()) {
            if (request.written != null
                    && request.value().equals(value.label())
                    && counts.test(request.answer)) {
                return request.written.timestamp();
            }
        }
        return 0;
    }

    public ClientObservations clientView() {
        return clientView(_ -> null);
    }

    ClientObservations clientView(Function<Version, Recording.@Nullable Timestamp> timestampOf) {
        Map<LinearizabilityChecker.Timed, LinearizabilityChecker.Contradiction> found =
                new LinkedHashMap<>();
        all.contradictions()
                .forEach(contradiction -> found.put(contradiction.answered(), contradiction));
        strict.contradictions()
                .forEach(contradiction -> found.put(contradiction.answered(), contradiction));
        return new ClientObservations(
                requests.stream()
                        .map(request ->
                                new ClientObservations.Request(
                                        request.question,
                                        request.answer,
                                        request.client,
                                        request.written == null
                                                ? null
                                                : timestampOf.apply(request.written),
                                        request.why,
                                        request.background.rounds()))
                        .toList(),
                found.values().stream().map(this::describe).toList());
    }

    private ClientObservations.Contradiction describe(LinearizabilityChecker.Contradiction found) {
        Request before = (Request) found.before();
        Request answered = (Request) found.answered();
        boolean broken = strict.contradictions().contains(found);
        String what =
                nodes.get(answered.node)
                        + " answered “"
                        + answered.value()
                        + "”, although "
                        + before.key
                        + " was already “"
                        + before.value()
                        + "”. ";
        return new ClientObservations.Contradiction(
                before.index, answered.index, broken, what + why(before, answered, broken));
    }

    private String why(Request before, Request answered, boolean broken) {
        if (broken) {
            return "Both requests were strict, so this breaks promise P5: strict requests behave as"
                    + " if there were one copy.";
        }
        if (answered.acceptsOneCopy) {
            return "This is allowed, because the client has asked for only one copy.";
        }
        if (!synced && powerLost < answered.ended) {
            return "This is allowed, because the nodes confirm a write before they sync it, and"
                    + " the power has failed.";
        }
        if (answered.written != null) {
            return "This is allowed: the later write has got the older timestamp, because the"
                    + " clocks of the nodes differ. Only a strict write first asks for the"
                    + " newest version.";
        }
        int together = quorums.r() + quorums.w();
        return together <= quorums.n()
                ? "This is allowed: R + W = "
                        + together
                        + " is not more than N = "
                        + quorums.n()
                        + ", so a read can miss the last write."
                : "This is allowed unless both requests are strict"
                        + whyMissed(before, answered)
                        + ".";
    }

    /**
     * Returns a clause that says why the nodes that have answered a read lacked an earlier value.
     */
    private static String whyMissed(Request before, Request read) {
        List<NodeId> holders = before.background.counted();
        List<NodeId> answering = read.background.counted();
        if (holders.isEmpty() || answering.isEmpty()) {
            return "";
        }
        if (read.background.cutOff().containsAll(holders)) {
            return ": the newer value was on "
                    + NodeId.list(holders)
                    + ", on the other side of the split";
        }
        return ": the read has counted "
                + NodeId.list(answering)
                + ", and the earlier request had counted "
                + NodeId.list(holders);
    }
}
