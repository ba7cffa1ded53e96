package dev.minidynamo.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.LocalCopiesReport.Hint;
import dev.minidynamo.api.LocalCopiesReport.KeyState;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.system.support.RealCluster;

import org.springframework.web.util.HtmlUtils;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sends requests through the big screen of four nodes, and checks each sentence about them against
 * what the nodes hold. A sentence that it does not know fails. The values are v1, v2 and so on, in
 * the order in which they are written.
 */
final class BigScreenClaims {

    private static final String NODES = "(n\\d(?:(?:, | and )n\\d)*)";
    private static final String WRITE = "(“v\\d+”|a later write)";

    private final RealCluster cluster;
    private final Supplier<List<String>> running;
    private final BooleanSupplier split;
    private final List<String> history;
    private final Set<String> kinds = new HashSet<>();

    /** What each node had when it was last seen, by key and node. */
    private final Map<String, Map<String, KeyState>> held = new HashMap<>();

    /** Each value that a node has had as a copy or a hint, such as "n1 v3". */
    private final Set<String> everHeld = new HashSet<>();

    /** For each written value, the values that the nodes within the reach of its writer had. */
    private final Map<String, Set<String>> visibleAt = new HashMap<>();

    private int writes;
    private String key;

    /** The part of the sentences that no claim has matched yet. */
    private String unchecked;

    BigScreenClaims(
            RealCluster cluster,
            Supplier<List<String>> running,
            BooleanSupplier split,
            List<String> history) {
        this.cluster = cluster;
        this.running = running;
        this.split = split;
        this.history = history;
    }

    /** Returns how many different claims have been checked. */
    int kindsChecked() {
        return kinds.size();
    }

    void checkRequest(String mode, String operation, String requestKey, String node) {
        key = requestKey;
        String value = operation.equals("put") ? "v" + ++writes : "";
        look();
        visibleAt.put(
                value,
                valuesOn(
                        running.get().stream()
                                .filter(other -> !isCut(node, other))
                                .toArray(String[]::new)));
        Set<String> unreachable = unreachableFrom(node);
        String url = cluster.dashboardUrl();
        String query =
                "?mode=%s&operation=%s&key=%s&node=%s&value=%s"
                        .formatted(mode, operation, key, node, value);
        assertThat(
                        cluster.send("POST", url + "/big-screen" + query, "", "Origin", url)
                                .statusCode())
                .isEqualTo(303);
        unreachable.addAll(unreachableFrom(node));
        look();
        String page = page();
        String outcome = last(page, "<p class=\"outcome\">(.*?)</p>");
        unchecked = last(page, "<p class=\"why\"[^>]*>(.*?)</p>");
        history.add(
                "%s %s %s %s through %s: %s: %s"
                        .formatted(mode, operation, key, value, node, outcome, unchecked));

        checkWrite(value);
        checkRead(node, all("v\\d+", outcome));
        checkFailure(node, value, unreachable);
        if (outcome.equals("refused") && !value.isEmpty()) {
            assertThat(everHeld).as("%s", history).noneMatch(one -> one.endsWith(" " + value));
        }
        assertThat(unchecked).as("%s", history).isBlank();
    }

    private void checkWrite(String value) {
        Predicate<CellPreview> written =
                cell -> value.isEmpty() ? cell.values().isEmpty() : values(cell).contains(value);
        Predicate<String> has = node -> copy(node).anyMatch(written);

        Predicate<String> awaits =
                node ->
                        cluster.ids().stream()
                                .flatMap(this::hints)
                                .anyMatch(hint ->
                                        hint.target().value().equals(node)
                                                && written.test(hint.cell()));
        Predicate<String> hasOrAwaits = awaits.or(has);
        Predicate<String> keeps = node -> hints(node).map(Hint::cell).anyMatch(written);
        List<String> fallbacks = all("n\\d(?= stands in)", unchecked);
        boolean superseded = unchecked.contains("already had a later write");
        Predicate<String> stored =
                has.or(keeps)
                        .or(node ->
                                superseded
                                        || (fallbacks.contains(node)
                                                && owners().stream().anyMatch(has)));
        claim(
                "^NODES (?:has|have) stored it \\(W=2\\)\\.",
                m -> nodes(m, 1).count() >= 2 && each(m, 1, stored));
        claim(
                "^The write needs 2 nodes \\(W=2\\), but (?:no node|only (n\\d)) (?:has confirmed"
                        + " it|counts)\\.",
                m -> each(m, 1, stored));
        claim("n\\d keeps (?:a hint|hints) for NODES\\.", m -> each(m, 1, hasOrAwaits));
        claim(
                "n\\d cannot reach NODES, and keeps (?:a hint for it|hints for them)\\.",
                m -> each(m, 1, hasOrAwaits));
        claim("NODES already had a later write\\.", m -> each(m, 1, has.negate()));
        claim("It removed the values that the client had read\\.", _ -> key.startsWith("cart/"));
    }

    private void checkRead(String node, List<String> found) {
        Predicate<String> reached = other -> running.get().contains(other) && !isCut(node, other);
        Predicate<MatchResult> answered =
                m ->
                        each(m, 1, reached)
                                && found.stream()
                                        .allMatch(value ->
                                                nodes(m, 1)
                                                        .anyMatch(one ->
                                                                everHeld.contains(
                                                                        one + " " + value)));
        claim(
                "The other side of the split had WRITE\\.",
                m -> wasMissed(m.group(1), found, other -> isCut(node, other)));
        claim(
                "(n\\d) had WRITE(?:, but a strict read can miss a sloppy write)?\\.",
                m -> wasMissed(m.group(2), found, m.group(1)::equals));
        claim("The values are concurrent: no write has replaced them\\.", _ -> found.size() >= 2);
        claim(
                "The other side of the split may have a newer value\\.",
                _ -> split.getAsBoolean() || !unreachableFrom(node).isEmpty());
        claim(
                "The last write wins, so “(v\\d+)” is lost\\.",
                m ->
                        found.size() == 1
                                && number(m.group(1)) < number(found.getFirst())
                                && !visibleAt.get(found.getFirst()).contains(m.group(1)));
        claim(
                "(?:No node that has answered has the key|The newest version is a delete|All values"
                        + " have been deleted or have expired)\\.",
                _ -> found.isEmpty());
        claim(
                "^NODES (?:has|have) answered \\(R=2\\)\\.",
                m -> nodes(m, 1).count() >= 2 && answered.test(m));
    }

    private void checkFailure(String node, String value, Set<String> unreachable) {
        List<String> owners = owners();
        claim(
                "^A strict (?:read|write) (?:needs|first has to read the version on) 2 of the"
                        + " owners NODES \\([^)]*=2\\), but [^.]*\\.",
                m -> Set.copyOf(owners).equals(Set.copyOf(nodes(m, 1).toList())));
        claim(
                "^The (?:read|write) needs 2 (?:answers|nodes) \\([RW]=2\\), but [^.]*\\.",
                m -> all("n\\d", m.group()).size() < 2);
        claim("n\\d cannot reach NODES\\.", m -> each(m, 1, unreachable::contains));
        claim(
                "(n\\d) (?:stands in for|was asked in place of) (n\\d)\\.",
                m -> !owners.contains(m.group(1)) && owners.contains(m.group(2)));
        claim("The fallback (n\\d) does not count[^.]*\\.", m -> !owners.contains(m.group(1)));
        claim(
                "Nothing was stored\\.",
                _ -> everHeld.stream().noneMatch(one -> one.endsWith(" " + value)));
        claim(
                "Delete removes only the values that the client has read\\. Press Get first\\.",
                _ -> key.startsWith("cart/"));
        // The nodes keep no trace of these facts. In the simulator, CauseChecker checks them.
        claim(
                "NODES (?:had not answered yet|did not answer|(?:is|are) still catching"
                        + " up|(?:was|were) not asked|(?:has|have) (?:refused|stored it"
                        + " too|restarted)|do(?:es)? not count)[^.]*\\.",
                _ -> true);
        claim(
                "(?:The (?:request|connection) to NODES|A hint on the same disk|Only a hint"
                    + " that|Only owners count|The write may still|The nodes that did not answer|A"
                    + " strict request has to store)[^.]*\\.",
                _ -> true);
    }

    void checkHeadline(String headlineKey) {
        key = headlineKey;
        look();
        unchecked = last(page(), "</h1>\\s*<p[^>]*>(.*?)</p>").replace(key, "KEY");
        List<CellPreview> cells = cluster.ids().stream().flatMap(this::cells).toList();
        Predicate<String> away = node -> !running.get().contains(node);
        Predicate<String> current =
                node -> copy(node).anyMatch(copy -> cells.stream().allMatch(copy::includes));
        List<CellPreview> newest =
                cells.stream().filter(cell -> cells.stream().allMatch(cell::includes)).toList();
        claim(
                "The sides have different values of KEY\\.",
                _ -> split.getAsBoolean() && !valuesOn("n1", "n2").equals(valuesOn("n3", "n4")));
        claim(
                "NODES keeps? it as a hint\\.",
                m ->
                        cells.stream()
                                .anyMatch(write ->
                                        each(
                                                m,
                                                1,
                                                away.or(keeper ->
                                                        hints(keeper)
                                                                .anyMatch(hint ->
                                                                        hint.cell()
                                                                                .version()
                                                                                .equals(
                                                                                        write
                                                                                                .version()))))));
        claim(
                "NODES keeps? hints\\.",
                m -> each(m, 1, keeper -> hints(keeper).findAny().isPresent()));
        claim(
                "NODES (?:has missed|have missed|lacks?) a write of KEY\\.",
                m -> each(m, 1, away.or(current.negate())));
        claim("NODES (?:has|have) the newest value of KEY\\.", m -> each(m, 1, current));
        claim("KEY is deleted\\.", _ -> newest.stream().allMatch(cell -> cell.values().isEmpty()));
        claim(
                "KEY keeps (?:both|all (\\d+)) values until a client merges them\\.",
                m ->
                        newest.stream()
                                .anyMatch(cell ->
                                        values(cell).size()
                                                == (m.group(1) == null
                                                        ? 2
                                                        : Integer.parseInt(m.group(1)))));
        claim(
                "No owner has reported a value of KEY\\.",
                _ ->
                        running.get().stream()
                                .flatMap(this::copy)
                                .allMatch(cell -> cell.alive().isEmpty()));
        assertThat(unchecked).as("%s", history).isBlank();
    }

    private void claim(String pattern, Predicate<MatchResult> isTrue) {
        Matcher sentence =
                Pattern.compile(pattern.replace("NODES", NODES).replace("WRITE", WRITE))
                        .matcher(unchecked);
        while (sentence.find()) {
            assertThat(isTrue.test(sentence))
                    .as("“%s” after %s, with %s", sentence.group(), history, held.get(key))
                    .isTrue();
            kinds.add(pattern);
            unchecked = sentence.replaceFirst("");
            sentence.reset(unchecked);
        }
    }

    /**
     * Whether a read that returned {@code found} has missed {@code write}: the write is later than
     * these values, and a node that matches {@code holder} has had it.
     */
    private boolean wasMissed(String write, List<String> found, Predicate<String> holder) {
        List<String> named = all("v\\d+", write);
        String value = named.isEmpty() ? "deleted" : named.getFirst();
        return (named.isEmpty() || found.stream().allMatch(old -> number(old) < number(value)))
                && cluster.ids().stream()
                        .filter(holder)
                        .anyMatch(node -> everHeld.contains(node + " " + value));
    }

    /**
     * Reads the nodes one after the other, until two rounds in a row agree. The result is then the
     * state of one instant. In a single round, a hint could be delivered and deleted after its
     * target was read, and before its keeper was.
     */
    private void look() {
        running.get().forEach(this::lookAt);
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofSeconds(45))
                .until(() -> {
                    List<?> before = contents();
                    running.get().forEach(this::lookAt);
                    return contents().equals(before);
                });
    }

    private List<?> contents() {
        return running.get().stream()
                .map(node ->
                        List.of(
                                copy(node)
                                        .map(cell -> List.of(cell.version(), values(cell)))
                                        .toList(),
                                hints(node)
                                        .map(hint ->
                                                List.of(
                                                        hint.target(),
                                                        hint.cell().version(),
                                                        values(hint.cell())))
                                        .toList()))
                .toList();
    }

    private void lookAt(String node) {
        byte[] wanted = key.getBytes(UTF_8);
        String query =
                JsonMapping.MAPPER.writeValueAsString(new LocalCopiesReport.Query(List.of(wanted)));
        // The request is repeated, because a node that has just been resumed refuses requests
        // while it works through those that the dashboard has sent meanwhile.
        String json =
                await().pollDelay(Duration.ZERO)
                        .atMost(Duration.ofSeconds(45))
                        .until(
                                () ->
                                        cluster.send(
                                                "POST",
                                                cluster.url(node) + "/copies",
                                                query,
                                                "Content-Type",
                                                "application/json"),
                                answer -> answer.statusCode() == 200)
                        .body();
        JsonMapping.MAPPER.readValue(json, LocalCopiesReport.class).keys().stream()
                .filter(state -> Arrays.equals(state.key(), wanted))
                .forEach(state -> held.computeIfAbsent(key, _ -> new HashMap<>()).put(node, state));
        valuesOn(node).forEach(value -> everHeld.add(node + " " + value));
    }

    /** Returns the nodes that a node cannot reach, or still considers down. */
    private Set<String> unreachableFrom(String node) {
        NodeReport report =
                JsonMapping.MAPPER.treeToValue(
                        cluster.json(node, "/debug/status"), NodeReport.class);
        Set<String> others = new HashSet<>(cluster.ids());
        others.removeIf(other ->
                running.get().contains(other) && !isCut(node, other) && !report.suspects(other));
        return others;
    }

    private boolean isCut(String a, String b) {
        return split.getAsBoolean() && (number(a) <= 2) != (number(b) <= 2);
    }

    /** The owners of the two keys in a ring of n1 to n4. */
    private List<String> owners() {
        return key.equals("lunch") ? List.of("n1", "n2", "n4") : List.of("n2", "n3", "n4");
    }

    private Stream<KeyState> state(String node) {
        return Stream.ofNullable(held.getOrDefault(key, Map.of()).get(node));
    }

    private Stream<CellPreview> copy(String node) {
        return state(node).flatMap(state -> Stream.ofNullable(state.copy()));
    }

    private Stream<Hint> hints(String node) {
        return state(node).flatMap(state -> state.hints().stream());
    }

    private Stream<CellPreview> cells(String node) {
        return Stream.concat(copy(node), hints(node).map(Hint::cell));
    }

    private Set<String> valuesOn(String... nodes) {
        return new HashSet<>(
                Stream.of(nodes)
                        .flatMap(this::cells)
                        .flatMap(cell -> values(cell).stream())
                        .toList());
    }

    private static List<String> values(CellPreview cell) {
        return cell.alive().isEmpty()
                ? List.of("deleted")
                : cell.alive().stream().map(CellPreview.Value::text).toList();
    }

    private String page() {
        return cluster.send("GET", cluster.dashboardUrl() + "/big-screen?key=" + key, null).body();
    }

    /** Returns the text in the last match of a pattern with one group. */
    private static String last(String html, String pattern) {
        String part =
                Pattern.compile(pattern, Pattern.DOTALL)
                        .matcher(html)
                        .results()
                        .toList()
                        .getLast()
                        .group(1);
        return HtmlUtils.htmlUnescape(part.replaceAll("<[^>]*>", " "))
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static boolean each(MatchResult sentence, int group, Predicate<String> isTrue) {
        return nodes(sentence, group).allMatch(isTrue);
    }

    private static Stream<String> nodes(MatchResult sentence, int group) {
        return Stream.ofNullable(sentence.group(group)).flatMap(list -> all("n\\d", list).stream());
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(1));
    }
}
