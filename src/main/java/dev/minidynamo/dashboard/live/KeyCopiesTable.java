package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.LocalCopiesReport.Change;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.api.VisibleKeyText;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.dashboard.copies.TrafficKeys;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request.Cause;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table "What each node has" of one page, and the key that its ring shows.
 *
 * @param shown the row that the ring shows; null if there is no row
 * @param example an example key that the ring shows if there is no row; otherwise null
 * @param more says how many other keys have a value; empty if none is known
 * @param unconfirmed explains the keys whose newest write has too few copies; usually empty
 */
public record KeyCopiesTable(
        List<KeyRow> rows,
        @Nullable KeyRow shown,
        @Nullable KeyRow example,
        String more,
        String unconfirmed,
        List<HintsAndDiskColumn> columns,
        List<Delivery> deliveries) {

    /**
     * How long a cell is highlighted after a client's write. The time is short, because writes are
     * frequent.
     */
    private static final long WRITTEN_MILLIS = 1_500;

    /**
     * How long a cell names the repair that changed it; long enough for a speaker to point to it.
     */
    private static final long REPAIRED_MILLIS = 8_000;

    /**
     * How long a {@link Delivery} is offered to the page. It spans several updates, so that the
     * page does not miss it.
     */
    private static final long DELIVERY_MILLIS = 2_500;

    /**
     * How long after a client's write the ring shows that key rather than a key of the traffic
     * generator.
     */
    private static final long FOLLOWED_MILLIS = 10_000;

    /**
     * The key that the ring shows while the table has no rows. It is the first key that the README
     * uses.
     */
    private static final Key EXAMPLE = Key.utf8("hello");

    /** One key, with its place on the ring and the way from there to its owners. */
    public record KeyRow(EncodedKey key, String label, RingWalk walk, List<CopyCell> cells) {

        /**
         * Splits the label into the parts between which a line may break. A long number is a part
         * of its own.
         */
        public List<String> labelParts() {
            return List.of(label.split("(?<=[/:…])|(?<!\\d)(?=\\d{5})|(?<=\\d{5})(?!\\d)"));
        }
    }

    /**
     * A cell of the table.
     *
     * @param example whether the cell only marks an owner of the example key
     * @param stale whether the node does not answer, so that this is what it had last
     * @param why the reason for a recent change, or an empty text
     */
    public record CopyCell(KeyCopy copy, boolean example, boolean stale, String why) {

        public String node() {
            return copy.node();
        }

        public int place() {
            return copy.place();
        }

        public List<ValueLabel> values() {
            return copy.values();
        }

        public List<KeyCopy.Hint> hints() {
            return copy.hints();
        }

        public String state() {
            return example ? "example" : copy.state().id();
        }

        /**
         * Returns the state in words, unless the copy is current or a write is just arriving.
         *
         * <p>Every node that does not own the key is one of its fallbacks, but the note says
         * "fallback" only while the node keeps a hint. The hint does not tell whether the node has
         * stood in for an owner, or has coordinated a strict write.
         */
        public String note() {
            if (example) {
                return "owner";
            }
            if (!copy.owner()) {
                return hints().isEmpty() ? "not an owner" : "fallback";
            }
            return copy.state() == CopyState.PENDING ? "" : copy.state().note();
        }

        /**
         * Returns the hints, combining those with the same values into one tag with several
         * targets.
         */
        public List<KeyCopy.Hint> joinedHints() {
            Map<List<?>, KeyCopy.Hint> joined = new LinkedHashMap<>();
            Map<List<?>, List<String>> targets = new HashMap<>();
            for (KeyCopy.Hint hint : hints()) {
                List<?> shown = List.of(hint.values(), hint.old());
                List<String> same = targets.computeIfAbsent(shown, _ -> new ArrayList<>());
                same.add(hint.target());
                joined.put(shown, hint.withTarget(DisplayFormat.list(same)));
            }
            return List.copyOf(joined.values());
        }
    }

    /**
     * A write that has just changed a copy or a hint. The ring shows it as a message.
     *
     * @param id identifies it, so that a page shows it once
     * @param row the index of its key's row
     * @param label the value, if the ring shows the key; otherwise empty
     */
    public record Delivery(
            String id,
            int row,
            String from,
            String to,
            String cause,
            long ageMillis,
            String label) {}

    /**
     * The rows of the keys, and the lines below them.
     *
     * @param shown the key that the ring shows; null if there is no row
     * @param problems why the copies of some nodes cannot be shown
     * @param width the number of columns
     */
    public record Rows(
            List<KeyRow> keys,
            @Nullable EncodedKey shown,
            String more,
            String unconfirmed,
            List<String> problems,
            int width) {

        /** Returns these rows without the line that counts all other keys. */
        public Rows withoutMore() {
            return new Rows(keys, shown, "", unconfirmed, problems, width);
        }
    }

    /** The key on the ring; {@code chosen} says whether the visitor has chosen it. */
    public record RingKey(@Nullable KeyRow row, boolean chosen) {}

    public Rows body() {
        List<String> problems =
                columns.stream()
                        .filter(column -> !column.problem().isEmpty())
                        .map(column -> column.node() + " " + column.problem() + ".")
                        .toList();
        return new Rows(
                rows,
                shown == null ? null : shown.key(),
                more,
                unconfirmed,
                problems,
                columns.size() + 1);
    }

    /**
     * Builds the table. It has a row for {@code chosen}, even if that key has not changed.
     *
     * @param totalKeys see {@link KeyTotal}
     */
    public static KeyCopiesTable of(
            ClusterSnapshot snapshot, @Nullable Key chosen, long totalKeys) {
        return of(snapshot, snapshot.copies().preferredRows(), chosen, totalKeys);
    }

    /**
     * Builds a table whose rows are the {@code wanted} keys, instead of the keys that changed last.
     */
    public static KeyCopiesTable of(
            ClusterSnapshot snapshot,
            List<KeyCopyComparison> wanted,
            @Nullable Key chosen,
            long totalKeys) {
        List<KeyCopyComparison> keys = new ArrayList<>(wanted);
        if (chosen != null && keys.stream().noneMatch(row -> row.key().equals(chosen))) {
            keys.add(snapshot.copies().compare(chosen, snapshot.ring()));
        }
        Key shown = chosen != null || keys.isEmpty() ? chosen : mostActive(snapshot, keys);
        List<String> names = keys.stream().map(row -> VisibleKeyText.of(row.key())).toList();
        List<KeyRow> rows = keys.stream().map(key -> row(snapshot, key, names)).toList();
        int shownRow = keys.stream().map(KeyCopyComparison::key).toList().indexOf(shown);
        List<Delivery> deliveries = new ArrayList<>();
        for (int row = 0; row < keys.size(); row++) {
            for (Holding holding : keys.get(row).holdings()) {
                deliveries.addAll(deliveries(snapshot, holding, row, row == shownRow));
            }
        }
        return new KeyCopiesTable(
                rows,
                shownRow < 0 ? null : rows.get(shownRow),
                shownRow < 0 ? example(snapshot) : null,
                more(snapshot, keys, totalKeys),
                unconfirmed(snapshot, keys),
                HintsAndDiskColumn.all(snapshot),
                deliveries);
    }

    /** Returns a row that names the owners of a key, and says nothing about their copies. */
    private static KeyRow example(ClusterSnapshot snapshot) {
        List<NodeId> owners = snapshot.ring().owners(EXAMPLE);
        List<CopyCell> cells =
                owners.stream()
                        .map(owner -> KeyCopy.unreported(owner, owners, CopyState.UNKNOWN))
                        .map(copy ->
                                new CopyCell(copy, /* example= */ true, /* stale= */ false, ""))
                        .toList();
        return new KeyRow(
                EncodedKey.of(EXAMPLE),
                "example: " + EXAMPLE,
                RingWalk.of(snapshot.ring(), EXAMPLE),
                cells);
    }

    /** Returns the key that the ring draws: the shown row, or else the example. */
    public KeyRow drawn() {
        return Objects.requireNonNull(shown == null ? example : shown);
    }

    /** Returns the key that a page follows if its visitor has chosen none; null without rows. */
    public static @Nullable Key mostActive(ClusterSnapshot snapshot) {
        List<KeyCopyComparison> keys = snapshot.copies().preferredRows();
        return keys.isEmpty() ? null : mostActive(snapshot, keys);
    }

    /**
     * Returns a sentence about the keys whose newest write is on fewer than W nodes, all of which
     * refuse writes. It explains why these nodes have a newer value than the others.
     */
    private static String unconfirmed(ClusterSnapshot snapshot, List<KeyCopyComparison> rows) {
        List<String> keys =
                rows.stream()
                        .filter(row -> isUnconfirmed(snapshot, row))
                        .map(row -> KeyLabels.of(VisibleKeyText.of(row.key()), List.of()))
                        .toList();
        return keys.isEmpty()
                ? ""
                : "The newest write of %s has reached fewer nodes than the default W=%d. Even if it has failed, it is not undone, and spreads when the nodes reach each other again."
                        .formatted(DisplayFormat.list(keys), snapshot.config().w());
    }

    private static boolean isUnconfirmed(ClusterSnapshot snapshot, KeyCopyComparison key) {
        if (!key.differs()
                || !key.owners().stream().allMatch(id -> snapshot.copies().of(id).isCurrent())) {
            return false;
        }
        List<String> holders =
                key.holdings().stream()
                        .filter(node -> node.cells().anyMatch(cell -> !key.isReplaced(cell)))
                        .map(node -> node.node().value())
                        .toList();
        return holders.size() < snapshot.config().w()
                && snapshot.availability().refusingWrites().containsAll(holders);
    }

    /**
     * Returns a text such as "12 more keys" for the keys without a row. The number is a lower
     * bound, unless every node has every key or {@link KeyTotal} is exact.
     */
    private static String more(
            ClusterSnapshot snapshot, List<KeyCopyComparison> rows, long totalKeys) {
        Set<Key> shown = rows.stream().map(KeyCopyComparison::key).collect(Collectors.toSet());
        long count =
                snapshot.running()
                        .mapToLong(node -> otherKeys(snapshot, node, shown))
                        .max()
                        .orElse(0);
        boolean onEachNode = snapshot.nodes().size() == snapshot.config().n();
        long withRow = rows.stream().filter(KeyCopyComparison::mayHaveValue).count();
        count = onEachNode ? count : Math.max(count, totalKeys - withRow);
        boolean exact = onEachNode || KeyTotal.isExact(snapshot);
        if (count <= 0) {
            return "";
        }
        return (exact ? "" : "At least ") + DisplayFormat.count(count, "more key");
    }

    private static long otherKeys(ClusterSnapshot snapshot, NodeSnapshot node, Set<Key> shown) {
        LatestNodeCopiesReport copies = snapshot.copies().of(node.view().id());
        LocalCopiesReport report = copies.report();
        Map<Boolean, Long> aliveByShown =
                copies.keys().values().stream()
                        .filter(state -> state.copy() != null && !state.copy().alive().isEmpty())
                        .collect(
                                Collectors.partitioningBy(
                                        state -> shown.contains(Key.of(state.key())),
                                        Collectors.counting()));
        // A complete report is counted directly, because the node's count of its keys is from a
        // slightly different moment than its copies.
        return report != null && report.complete()
                ? aliveByShown.getOrDefault(false, 0L)
                : node.report().store().liveKeys() - aliveByShown.getOrDefault(true, 0L);
    }

    /**
     * Chooses the key that the ring shows. A key that a client has just written, or that has hints,
     * comes first. Otherwise the ring follows a key of the traffic generator, because these keys
     * are written constantly and so show the effect of every fault.
     */
    private static Key mostActive(ClusterSnapshot snapshot, List<KeyCopyComparison> keys) {
        List<KeyCopyComparison> traffic =
                keys.stream().filter(row -> TrafficKeys.contains(row.key())).toList();
        List<KeyCopyComparison> others =
                keys.stream()
                        .filter(row -> !TrafficKeys.contains(row.key()))
                        .sorted(Comparator.comparingLong(row -> -writtenMillis(snapshot, row)))
                        .toList();
        long recently = snapshot.atMillis() - FOLLOWED_MILLIS;
        return Stream.of(
                        others.stream().filter(row -> writtenMillis(snapshot, row) > recently),
                        others.stream().filter(KeyCopyComparison::hasHints),
                        traffic.stream().filter(KeyCopyComparison::hasHints),
                        traffic.stream(),
                        others.stream())
                .flatMap(candidates -> candidates)
                .findFirst()
                .orElseThrow()
                .key();
    }

    private static long writtenMillis(ClusterSnapshot snapshot, KeyCopyComparison row) {
        long last = 0;
        for (Holding holding : row.holdings()) {
            Change change = holding.change();
            if (change != null && change.cause() == Cause.CLIENT) {
                last = Math.max(last, snapshot.copies().of(holding.node()).timeOf(change));
            }
        }
        return last;
    }

    /** Builds the row of a key, whose label differs from those of {@code otherKeys}. */
    public static KeyRow row(
            ClusterSnapshot snapshot, KeyCopyComparison key, List<String> otherKeys) {
        EncodedKey encodedKey = EncodedKey.of(key.key());
        return new KeyRow(
                encodedKey,
                KeyLabels.of(encodedKey.visible(), otherKeys),
                RingWalk.of(snapshot.ring(), key.key()),
                key.holdings().stream().map(holding -> cell(snapshot, key, holding)).toList());
    }

    private static CopyCell cell(ClusterSnapshot snapshot, KeyCopyComparison key, Holding holding) {
        boolean current = snapshot.copies().of(holding.node()).isCurrent();
        return new CopyCell(
                key.describe(holding, /* cart= */ false),
                /* example= */ false,
                /* stale= */ !current,
                current ? why(holding.change()) : "");
    }

    private static String why(@Nullable Change change) {
        if (change == null || change.ageMillis() > REPAIRED_MILLIS) {
            return "";
        }
        boolean written = change.cause() == Cause.CLIENT && change.ageMillis() <= WRITTEN_MILLIS;
        return written ? "written" : repair(change);
    }

    /** Names the repair that made a change; returns an empty text for the write of a client. */
    public static String repair(Change change) {
        return switch (change.cause()) {
            case CLIENT -> "";
            case HINT -> "by a hint from " + change.from();
            case READ_REPAIR -> "by read repair";
            case ANTI_ENTROPY -> "by anti-entropy";
        };
    }

    private static List<Delivery> deliveries(
            ClusterSnapshot snapshot, Holding holding, int row, boolean labelled) {
        record Arrival(@Nullable Change change, @Nullable CellPreview cell) {}
        LatestNodeCopiesReport node = snapshot.copies().of(holding.node());
        LocalCopiesReport report = node.report();
        List<Arrival> arrivals =
                Stream.concat(
                                Stream.of(new Arrival(holding.change(), holding.copy())),
                                holding.hints().stream()
                                        .map(hint -> new Arrival(hint.change(), hint.cell())))
                        .toList();
        List<Delivery> deliveries = new ArrayList<>();
        for (Arrival arrival : node.isCurrent() ? arrivals : List.<Arrival>of()) {
            Change change = arrival.change();
            CellPreview cell = arrival.cell();
            if (report != null
                    && cell != null
                    && change != null
                    && change.ageMillis() < DELIVERY_MILLIS) {
                deliveries.add(
                        new Delivery(
                                holding.node()
                                        + "."
                                        + report.startedMillis()
                                        + "."
                                        + change.number(),
                                row,
                                change.from().value(),
                                holding.node().value(),
                                lowerCase(change.cause()),
                                change.ageMillis(),
                                labelled ? ValueLabel.newest(cell).brief() : ""));
            }
        }
        return deliveries;
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
