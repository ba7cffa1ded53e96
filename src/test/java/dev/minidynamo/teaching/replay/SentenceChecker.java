package dev.minidynamo.teaching.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.replay.ClusterTruth.ClientRequest;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each sentence of one step with the truth. A sentence of an unknown form fails. */
final class SentenceChecker {

    /** How much later than in reality a node notes a change that no request has caused. */
    static final long LAG = 60_000;

    /** How much the time of a process's event, or of a change of several links, can be off. */
    static final long ROUGHLY = 600_000;

    /** The time in which a request is answered, and a message over a slow link is stored. */
    private static final long SOON = 3_000_000;

    private static final String NODE = "(n\\d)";
    private static final String NODES = "(n\\d(?:(?:, | and )n\\d)*)";
    private static final String WHAT = "((?:\\S+ = v[\\dv +]+?|the delete of \\S+?))";
    private static final String TIMES = "(once|twice|\\d+ times)";

    private final ClusterTruth truth;
    private final List<String> names;
    private final long begin;
    private final long end;
    private final Map<String, Consumer<Matcher>> forms = new LinkedHashMap<>();

    /** The request that the preceding sentences were about. */
    private ClientRequest request;

    private List<ClientRequest> counted = List.of();
    private String countedKey;

    /** Checks the step from {@code begin} on; the next one begins at {@code end}. */
    SentenceChecker(ClusterTruth truth, List<String> names, long begin, long end) {
        this.truth = truth;
        this.names = names;
        this.begin = begin;
        this.end = end;
        addFaults();
        addRequests();
        addDeliveries();
        addRepetitions();
    }

    void check(String step) {
        // A refusal ends its step with the coordinator's sentences, which CauseChecker checks.
        String text = step.replaceFirst("( answers: (?:The|A|n\\d) [^.]*\\.) .*", "$1");
        for (String sentence : text.substring(0, text.length() - 1).split("\\. ")) {
            String form =
                    forms.keySet().stream()
                            .filter(sentence::matches)
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("unknown sentence: " + sentence));
            Matcher words = Pattern.compile(form).matcher(sentence);
            assertThat(words.matches()).isTrue();
            forms.get(form).accept(words);
        }
    }

    private void addFaults() {
        forms.put("This is called .*|More will follow.*|Writes reach n\\d late", _ -> {});
        forms.put(NODE + " is killed", m -> becomes(m.group(1), "down"));
        forms.put(NODE + " is paused", m -> becomes(m.group(1), "paused"));
        forms.put(
                NODE + " (?:starts again|is up again|is resumed)", m -> becomes(m.group(1), "up"));
        forms.put(
                NODE + " gets no answer from " + NODES + " and considers \\w+ down",
                m ->
                        nodes(m.group(2))
                                .forEach(peer ->
                                        assertThat(roughly(m.group(1) + " thinks " + peer))
                                                .contains("down")));
        forms.put(
                "All links work again",
                _ ->
                        names.forEach(a ->
                                names.forEach(
                                        b -> assertThat(roughly(a + " link " + b)).contains(""))));
        forms.put(
                "The link between " + NODE + " and " + NODE + " is (.*)",
                m -> link(m.group(1), m.group(2), m.group(3)));
        forms.put(
                "The network is split: (?:it has the parts )?(.*)",
                m -> {
                    List<String> sides = List.of(m.group(1).split(" cannot reach |; "));
                    for (String side : sides) {
                        names.stream()
                                .filter(other -> !side.contains(other))
                                .forEach(other ->
                                        nodes(side).forEach(one -> link(one, other, "cut")));
                    }
                });
    }

    private void becomes(String node, String condition) {
        assertThat(roughly(node + " process"))
                .contains(condition)
                .anyMatch(other -> !other.equals(condition));
    }

    private void link(String a, String b, String fault) {
        assertThat(List.of(roughly(a + " link " + b), roughly(b + " link " + a)))
                .anyMatch(values -> values.contains(fault));
    }

    private List<String> roughly(String fact) {
        return truth.values(fact, begin - ROUGHLY, begin + ROUGHLY);
    }

    private void addRequests() {
        forms.put(
                "A client (\\w+)s (\\S+)(?: = (\\w+))? through " + NODE,
                m -> {
                    request =
                            truth.requests.stream()
                                    .filter(one ->
                                            one.micros >= begin
                                                    && one.micros < end
                                                    && one.key.equals(m.group(2)))
                                    .findFirst()
                                    .orElseThrow();
                    assertThat(List.of(request.verb, request.key, request.value, request.node))
                            .containsExactly(
                                    m.group(1),
                                    m.group(2),
                                    Objects.toString(m.group(3), ""),
                                    m.group(4));
                });
        forms.put("No answer has been noted", _ -> assertThat(request.result).isNull());
        forms.put(
                "n\\d answers: \\S+ is (v.*)",
                m -> assertThat(m.group(1)).isEqualTo(request.result));
        forms.put("n\\d answers: there is no \\S+", _ -> assertThat(request.result).isEmpty());
        forms.put("n\\d answers: .*", _ -> assertThat(request.result).isEqualTo("failed"));
        forms.put(
                "This is stored (?:on " + NODES + ")?(?:(?:, and )?as a hint on " + NODES + ")?",
                m -> {
                    assertThat(request.result).isEqualTo("written");
                    nodes(m.group(1))
                            .forEach(node -> hasWrite(soon(node + " copy " + request.key)));
                    nodes(m.group(2)).forEach(node -> hasWrite(hintsSoon(node)));
                });
        forms.put(
                "A newer value stays on " + NODES,
                m -> {
                    for (String node : nodes(m.group(1))) {
                        assertThat(
                                        Stream.concat(
                                                soon(node + " copy " + request.key).stream(),
                                                hintsSoon(node).stream()))
                                .flatMap(cell -> List.of(cell.split(" \\+ ")))
                                .anyMatch(this::isLater);
                    }
                });
    }

    private List<String> hintsSoon(String keeper) {
        return names.stream()
                .flatMap(target -> soon(keeper + " hint " + request.key + " " + target).stream())
                .toList();
    }

    /**
     * Asserts that one of the cells has the current write. A later write counts too, because two
     * writes that share a sync become visible together, and only the later one is seen.
     */
    private void hasWrite(List<String> cells) {
        if (!request.key.startsWith("cart/")) {
            String written = request.value.isEmpty() ? "deleted" : request.value;
            assertThat(cells).anyMatch(cell -> cell.equals(written) || isLater(cell));
        } else if (request.verb.equals("write")) {
            assertThat(cells)
                    .anyMatch(cell -> List.of(cell.split(" \\+ ")).contains(request.value));
        }
    }

    /** Whether a write soon after the present request has left this cell. */
    private boolean isLater(String cell) {
        return truth.requests.stream()
                .filter(one -> one.key.equals(request.key) && !one.verb.equals("read"))
                .filter(one -> one.micros > request.micros && one.micros < request.micros + SOON)
                .anyMatch(one -> cell.equals(one.value.isEmpty() ? "deleted" : one.value));
    }

    private List<String> soon(String fact) {
        return truth.values(fact, begin, (request == null ? begin : request.micros) + SOON);
    }

    private void addDeliveries() {
        String keeps = ", so " + NODE + " keeps it as a hint for \\1";
        forms.put(
                NODE + " has not (stored|confirmed) " + WHAT + "(?: in time)?" + keeps,
                m -> {
                    String hint = m.group(4) + " hint " + key(m.group(3)) + " " + m.group(1);
                    assertThat(truth.values(hint, begin, begin)).contains(value(m.group(3)));
                    if (m.group(2).equals("stored")) {
                        lacks(m.group(1), m.group(3));
                    }
                });
        forms.put(
                NODE + " delivers its hint to " + NODE + "(?:, which (now|already) has|:) " + WHAT,
                m -> {
                    String hint = m.group(1) + " hint " + key(m.group(4)) + " " + m.group(2);
                    assertThat(truth.values(hint, 0, begin)).contains(value(m.group(4)));
                    if (m.group(3) != null) {
                        has(m.group(2), m.group(4));
                    }
                    if ("now".equals(m.group(3))) {
                        lacks(m.group(2), m.group(4));
                    }
                });
        forms.put("Now " + NODE + " has " + WHAT, m -> has(m.group(1), m.group(2)));
        forms.put(
                "But " + NODE + " already has a newer value and keeps it: " + WHAT,
                m -> has(m.group(1), m.group(2)));
        String[] late = {""};
        forms.put("The message of n\\d reaches " + NODE + " late", m -> late[0] = m.group(1));
        forms.put("Now it has " + WHAT, m -> has(late[0], m.group(1)));
        forms.put(
                "A read has found that " + NODE + " lacks " + WHAT + ", so n\\d sends it",
                m -> lacks(m.group(1), m.group(2)));
        forms.put(
                NODE + " compares its copies with those of " + NODE + ", and gets " + WHAT,
                m -> {
                    lacks(m.group(1), m.group(3));
                    String source = m.group(2) + " copy " + key(m.group(3));
                    assertThat(truth.values(source, begin - SOON, begin))
                            .contains(value(m.group(3)));
                });
    }

    private void has(String node, String what) {
        assertThat(soon(node + " copy " + key(what))).contains(value(what));
    }

    /**
     * Asserts that a node lacked a value when the step began. Deletes and carts are not checked,
     * because two of them can look equal and differ only in their versions.
     */
    private void lacks(String node, String what) {
        if (!value(what).equals("deleted") && !key(what).startsWith("cart/")) {
            assertThat(truth.values(node + " copy " + key(what), begin, begin))
                    .first()
                    .isNotEqualTo(value(what));
        }
    }

    private void addRepetitions() {
        forms.put(
                "Clients \\w+ (\\S+) .*",
                m -> {
                    countedKey = m.group(1);
                    counted =
                            truth.requests.stream()
                                    .filter(request ->
                                            request.key.equals(countedKey)
                                                    && request.micros >= begin
                                                    && request.micros < end)
                                    .toList();
                    Map<String, Long> told =
                            Pattern.compile("(write|delete|read) \\S+ " + TIMES)
                                    .matcher(m.group())
                                    .results()
                                    .collect(
                                            Collectors.toMap(
                                                    one -> one.group(1),
                                                    one -> number(one.group(2))));
                    assertThat(told)
                            .isEqualTo(
                                    counted.stream()
                                            .collect(
                                                    Collectors.groupingBy(
                                                            request -> request.verb,
                                                            Collectors.counting())));
                });
        forms.put(
                "This fails, or has no answer, " + TIMES,
                m ->
                        assertThat(counted)
                                .filteredOn(request ->
                                        request.result == null || request.result.equals("failed"))
                                .hasSize((int) number(m.group(1))));
        forms.put(
                "The last (?:successful )?write is " + WHAT,
                m -> {
                    ClientRequest last =
                            counted.stream()
                                    .filter(request -> "written".equals(request.result))
                                    .toList()
                                    .getLast();
                    assertThat(value(m.group(1)))
                            .isEqualTo(last.value.isEmpty() ? "deleted" : last.value);
                });
        forms.put(
                NODES + " keeps? (?:a hint|hints) for " + NODE,
                m -> nodes(m.group(1)).forEach(keeper -> keptAHint(keeper, m.group(2), begin)));
        forms.put(NODE + " delivers a hint to " + NODE, m -> keptAHint(m.group(1), m.group(2), 0));
        forms.put(
                NODE + " gets (\\S+) by (?:read repair|anti-entropy)",
                m ->
                        assertThat(
                                        truth.values(
                                                m.group(1) + " copy " + m.group(2),
                                                begin,
                                                end + SOON))
                                .hasSizeGreaterThan(1));
    }

    private void keptAHint(String keeper, String target, long from) {
        assertThat(
                        truth.requests.stream()
                                .map(request -> request.key)
                                .distinct()
                                .flatMap(key ->
                                        truth
                                                .values(
                                                        keeper + " hint " + key + " " + target,
                                                        from,
                                                        end)
                                                .stream()))
                .anyMatch(hint -> !hint.isEmpty());
    }

    private static long number(String times) {
        return switch (times) {
            case "once" -> 1;
            case "twice" -> 2;
            default -> Long.parseLong(times.replace(" times", ""));
        };
    }

    private static List<String> nodes(String list) {
        return list == null ? List.of() : List.of(list.split(", | and "));
    }

    private static String key(String what) {
        return what.replaceFirst("^the delete of | = .*", "");
    }

    private static String value(String what) {
        return what.startsWith("the delete of") ? "deleted" : what.replaceFirst(".* = ", "");
    }
}
