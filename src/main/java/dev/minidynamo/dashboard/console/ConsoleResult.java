package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ExplainResponse.Replica;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The result of a request, as the page shows it.
 *
 * @param mayBeOld whether a read may have missed the last write
 * @param value the value in the chosen format; null if there is not exactly one, or if it is too
 *     long to be shown
 * @param rounds the answers of the replicas by the title of the round, which is "" if there is only
 *     one round
 */
public record ConsoleResult(
        boolean good,
        boolean mayBeOld,
        String headline,
        @Nullable ExplainResponse response,
        @Nullable String value,
        Map<String, List<Row>> rounds,
        String curl,
        List<ConsoleRequestTrace.Step> trace) {

    /** Text without the structure of JSON, in which a comma therefore separates items. */
    private static final Pattern PLAIN_LIST = Pattern.compile("[^\"{}\\[\\]\\n]*");

    /** The answer of one replica, as a word and as a phrase. */
    public record Row(Replica replica, String answer, String meaning) {}

    /** Returns the format of a merged value: the chosen one, or hex if a sibling is not text. */
    public ConsoleValueFormat mergeFormat(ConsoleValueFormat chosen) {
        boolean binary =
                response != null
                        && response.siblings().stream()
                                .anyMatch(value ->
                                        chosen.fallsBackToHex(value.bytes(), value.contentType()));
        return binary ? ConsoleValueFormat.HEX : chosen;
    }

    /** Proposes a merged value: all distinct siblings. */
    public String merged(ConsoleValueFormat chosen) {
        ConsoleValueFormat format = mergeFormat(chosen);
        List<SiblingValue> siblings = response == null ? List.of() : response.siblings();
        List<String> shown =
                siblings.stream()
                        .map(sibling -> format.show(sibling.bytes(), sibling.contentType()))
                        .toList();
        return format == ConsoleValueFormat.TEXT
                ? mergedText(shown)
                : String.join("\n", shown.stream().distinct().toList());
    }

    /** Joins texts. Lists such as "milk, bread" and "milk, eggs" are merged by their items. */
    public static String mergedText(List<String> texts) {
        List<String> merged = new ArrayList<>();
        for (String text : texts) {
            boolean list = PLAIN_LIST.matcher(text).matches();
            Stream<String> items = list ? Stream.of(text.split(", ", -1)) : Stream.of(text);
            merged.addAll(items.filter(item -> !merged.contains(item)).toList());
        }
        return String.join(", ", merged);
    }

    /** Returns what the next Put of the key can keep: what a read has found, or a put has kept. */
    public KeptMetadata kept(ConsoleForm form) {
        if (form.reads() && response != null && response.outcome() == RequestOutcome.FOUND) {
            return KeptMetadata.of(response, form.format());
        }
        boolean gone =
                form.deletes()
                        ? good
                        : response != null && response.outcome() == RequestOutcome.NOT_FOUND;
        return gone ? KeptMetadata.NONE : form.kept();
    }

    /** Says for which nodes a write has left hints, and where; empty if it has left none. */
    public String hints() {
        if (response == null) {
            return "";
        }
        List<String> sentences = new ArrayList<>();
        Set<String> others = new TreeSet<>(response.hinted());
        for (Replica fallback : fallbacks(response)) {
            sentences.add(
                    fallback.node() + " stored it as a hint for " + fallback.standsFor() + ".");
            others.remove(fallback.standsFor());
        }
        others.forEach(node -> sentences.add("A hint was stored for " + node + "."));
        return String.join(" ", sentences);
    }

    /** Returns the fallbacks that have acknowledged a write. They store it as a hint. */
    private static List<Replica> fallbacks(ExplainResponse response) {
        return response.replicas().stream()
                .filter(replica -> replica.standsFor() != null && replica.kind() == Kind.ACK)
                .toList();
    }

    /** Creates the result of a request that could not be sent or got no valid answer. */
    public static ConsoleResult refused(String sentence, String curl) {
        return new ConsoleResult(false, false, sentence, null, null, Map.of(), curl, List.of());
    }

    static ConsoleResult of(
            ConsoleForm form, Response answer, String curl, ClusterSnapshot cluster) {
        ExplainResponse response = answer.as(ExplainResponse.class);
        if (response == null) {
            return refused(answer.refusal(form.node()), curl);
        }
        if (answer.status() == HttpStatus.BAD_REQUEST.value() && deletesUnreadCart(form, cluster)) {
            return refused(
                    "Delete removes only the values that the client has read. Press Get first.",
                    curl);
        }
        List<String> unreachable = cluster.availability().unreachableFrom(form.node());
        boolean mayBeOld = mayBeOld(response, cluster.config(), unreachable.size());
        String headline =
                mayBeOld
                        ? oldHeadline(response, form.node(), unreachable)
                        : headline(form, response, cluster.config().n());
        Map<String, List<Row>> rounds = new LinkedHashMap<>();
        for (ExplainResponse.Round round : response.rounds()) {
            rounds.put(
                    response.rounds().size() == 1 ? "" : title(form, response, round.round()),
                    asked(response, round)
                            .map(replica -> row(form, response, replica, cluster))
                            .toList());
        }
        byte[] value = response.valueBase64();
        return new ConsoleResult(
                answer.ok() || response.siblings().size() > 1,
                mayBeOld,
                headline,
                response,
                value == null ? null : form.format().show(value, response.contentType()),
                rounds,
                curl,
                ConsoleRequestTrace.of(form, response.place(), rounds, headline));
    }

    private static boolean deletesUnreadCart(ConsoleForm form, ClusterSnapshot cluster) {
        return form.deletes()
                && form.context().isEmpty()
                && cluster.ring().keepsSiblings(form.key().key());
    }

    private static boolean isStrict(ExplainResponse response) {
        return "strict".equals(response.consistency());
    }

    /**
     * Returns the replicas that a round concerns. The first round of a write that keeps siblings
     * needs one replica only, and does not ask the others.
     */
    private static Stream<Replica> asked(ExplainResponse response, ExplainResponse.Round round) {
        boolean one = round.round().equals("ask") && "sloppy".equals(response.consistency());
        return round.replicas().stream().filter(sibling -> !one || sibling.kind() != Kind.UNASKED);
    }

    private static String title(ConsoleForm form, ExplainResponse response, String round) {
        if ("sloppy".equals(response.consistency()) && !form.reads()) {
            return round.equals("ask")
                    ? "First round: one replica adds the change to the values that it has"
                    : "Second round: send the result to all replicas";
        }
        if (round.equals("ask")) {
            return "First round: ask a quorum for the newest version";
        }
        return form.reads()
                ? "Second round: make sure that a quorum has it"
                : "Second round: store a newer version on a quorum";
    }

    private static List<Replica> answered(ExplainResponse response) {
        return response.replicas().stream().filter(replica -> replica.kind().isAnswer()).toList();
    }

    private static long good(ExplainResponse response) {
        return response.acknowledged() != null
                ? response.acknowledged()
                : answered(response).size();
    }

    /**
     * Whether W nodes may have stored a newer write that a sloppy read did not see: W primaries
     * that did not answer, or W running nodes on the other side of a network split. {@code
     * unreachable} is the number of the latter.
     */
    private static boolean mayBeOld(
            ExplainResponse response, ClusterConfig config, int unreachable) {
        boolean read =
                response.outcome() == RequestOutcome.FOUND
                        || response.outcome() == RequestOutcome.NOT_FOUND;
        long answeringOwners =
                answered(response).stream().filter(replica -> replica.standsFor() == null).count();
        return read
                && !isStrict(response)
                && Math.max(config.n() - answeringOwners, unreachable) >= config.w();
    }

    private static String oldHeadline(
            ExplainResponse response, String node, List<String> unreachable) {
        int count = answered(response).size();
        String answering =
                count == 1 ? "the one replica that answered" : "the replicas that answered";
        boolean late =
                response.replicas().stream().anyMatch(replica -> replica.kind() == Kind.PENDING);
        String others = late ? "Others had not answered yet" : "Others could not be reached";
        if (!unreachable.isEmpty()) {
            others = node + " cannot reach " + DisplayFormat.list(unreachable);
        }
        int values = response.siblings().size();
        String found = values > 1 ? values + " concurrent values" : "Newest value";
        return response.outcome() == RequestOutcome.FOUND
                ? "%s of %s. %s, so this may be old.".formatted(found, answering, others)
                : "No value on %s. %s, %s may have one."
                        .formatted(answering, others, unreachable.isEmpty() ? "and" : "which");
    }

    private static String headline(ConsoleForm form, ExplainResponse response, int n) {
        String done = form.puts() ? "stored" : "deleted";
        String why = String.valueOf(response.why());
        String acks =
                DisplayFormat.count(
                        good(response), fallbacks(response).isEmpty() ? "replica" : "node");
        return switch (response.outcome()) {
            case WRITTEN -> {
                // The other replicas usually store the write a moment after the answer.
                long good = good(response);
                yield good < n && fallbacks(response).isEmpty()
                        ? "%s. %d of %d replicas %s enough for the answer (W=%d)."
                                .formatted(
                                        capitalize(done),
                                        good,
                                        n,
                                        good == 1 ? "was" : "were",
                                        response.required())
                        : "%s on %s (W=%d).".formatted(capitalize(done), acks, response.required());
            }
            case FOUND ->
                    response.siblings().size() > 1
                            ? response.siblings().size() + " concurrent values."
                            : "Found. %s answered (R=%d).".formatted(acks, response.required());
            case NOT_FOUND ->
                    "No value is stored under this key. %s answered (R=%d)."
                            .formatted(acks, response.required());
            case CONFLICT, CONDITION_FAILED, REJECTED ->
                    "Refused: %s. Nothing was %s.".formatted(why, done);
            case INDETERMINATE ->
                    "%s on %s, but W=%d. The write may still take effect later."
                            .formatted(capitalize(done), acks, response.required());
            case DISK_FULL ->
                    "%s on %s, but W=%d. The others have no space left."
                            .formatted(capitalize(done), acks, response.required());
            case UNAVAILABLE ->
                    response.replicas().stream().allMatch(replica -> replica.kind().isSkipped())
                            ? "Refused: too few of the key's replicas can be reached (R=%d)."
                                    .formatted(response.required())
                            : "Refused: %s (%s answered, R=%d)."
                                    .formatted(why, acks, response.required());
            case null, default -> response.detail() == null ? why : response.detail();
        };
    }

    private static String capitalize(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    private static Row row(
            ConsoleForm form, ExplainResponse response, Replica replica, ClusterSnapshot cluster) {
        String answer = replica.answer();
        Kind kind = replica.kind();
        if (kind == Kind.DOWN && cluster.runs(replica.node())) {
            String meaning = "from " + form.node() + ", so it was not asked";
            return new Row(replica, "unreachable", meaning);
        }
        if (kind == Kind.ACK && replica.standsFor() != null) {
            return new Row(replica, answer, "stored it on disk as a hint");
        }
        int answered = answered(response).size();
        if (kind == Kind.NEWEST && answered < cluster.config().n() && !isStrict(response)) {
            String meaning =
                    answered == 1
                            ? "is the only replica that answered"
                            : "has the newest version of the " + answered + " that answered";
            return new Row(replica, answer, meaning);
        }
        return new Row(replica, answer, meaning(kind));
    }

    private static String meaning(Kind kind) {
        return switch (kind) {
            case ACK -> "stored it on disk";
            case SUPERSEDED -> "has a newer version";
            case HINTED -> "missed it; another node keeps a hint for it";
            case NEWEST -> "has the newest version";
            case STALE -> "had an older version, which is being repaired";
            case MISSING -> "has no value";
            case REFUSED -> "refused the request";
            case FAILED -> "did not answer in time";
            case DOWN -> "is down, so it was not asked";
            case UNASKED -> "was not asked";
            case PENDING -> "had not answered yet";
        };
    }
}
