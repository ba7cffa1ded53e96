package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The lookup: the place of one key on the ring, and the version that each node has.
 *
 * @param token in hexadecimal
 * @param rows the owners in the order of the preference list, then other nodes with a copy or a
 *     hint
 */
public record KeyVersions(EncodedKey key, String token, int partition, List<Row> rows) {

    /**
     * What one node has.
     *
     * @param place its place in the preference list, from 1, or "fallback"
     * @param answer newest, stale, missing, unreadable, refused, unreachable or unknown
     * @param size the size of its values, or "deleted" or "expired"; empty without a version
     * @param version null if it has no copy, or has not reported it
     * @param siblings empty unless the key keeps concurrent values
     */
    public record Row(
            String node,
            String place,
            String answer,
            String size,
            @Nullable Written version,
            List<Sibling> siblings,
            List<Hint> hints) {}

    public record Sibling(ValueLabel value, Written version) {}

    public record Hint(String target, Written version) {}

    /** A version, and when and by which node it was written. */
    public record Written(String text, long wallMillis, String writer) {

        /** Reads the form of {@link Version#toString}. The name of a writer may have hyphens. */
        static Written of(String version) {
            int first = version.indexOf('-');
            return new Written(
                    version,
                    Long.parseLong(version.substring(0, first)) >>> Version.COUNTER_BITS,
                    version.substring(first + 1, version.lastIndexOf('-')));
        }

        static Written of(Version version) {
            return new Written(version.toString(), version.wallMillis(), version.writer().value());
        }
    }

    public static KeyVersions of(ClusterSnapshot snapshot, Key key) {
        KeyCopyComparison copies = snapshot.copies().compare(key, snapshot.ring());
        List<Row> rows =
                copies.holdings().stream()
                        .filter(holding ->
                                copies.owners().contains(holding.node())
                                        || holding.cells().findAny().isPresent())
                        .sorted(
                                Comparator.comparingInt(
                                        holding -> indexOf(copies.owners(), holding.node())))
                        .map(holding -> row(snapshot, copies, holding))
                        .toList();
        return new KeyVersions(
                EncodedKey.of(key),
                "%016x".formatted(key.token()),
                Ring.partitionOf(key.token()),
                rows);
    }

    /** Returns the versions that one node has collected from the others. */
    public static KeyVersions of(EncodedKey key, KeyReplicasReport report) {
        List<String> owners = report.place().primaries();
        List<Row> rows =
                report.replicas().stream()
                        .sorted(Comparator.comparingInt(replica -> indexOf(owners, replica.node())))
                        .map(replica -> row(owners, replica))
                        .toList();
        return new KeyVersions(key, report.place().token(), report.place().partition(), rows);
    }

    /** Whether a node answers, but has not reported its copy of this key. */
    public boolean hasUnknown() {
        return rows.stream().anyMatch(row -> row.answer.equals("unknown"));
    }

    /** Whether a node has not reported, and so may have a version newer than all that are shown. */
    public boolean isIncomplete() {
        return rows.stream()
                .anyMatch(row ->
                        List.of("unreachable", "refused", "unknown", "unreadable")
                                .contains(row.answer));
    }

    private static <N> int indexOf(List<N> owners, N node) {
        return owners.contains(node) ? owners.indexOf(node) : owners.size();
    }

    private static <N> String place(List<N> owners, N node) {
        return owners.contains(node) ? String.valueOf(owners.indexOf(node) + 1) : "fallback";
    }

    private static Row row(List<String> owners, KeyReplicasReport.Replica replica) {
        String version = replica.version();
        String size =
                Boolean.TRUE.equals(replica.tombstone())
                        ? "deleted"
                        : DisplayFormat.bytes(Objects.requireNonNullElse(replica.valueBytes(), 0));
        List<Sibling> siblings =
                Stream.ofNullable(replica.siblings())
                        .flatMap(List::stream)
                        .map(value ->
                                new Sibling(
                                        ValueLabel.of(value.bytes(), value.contentType()),
                                        Written.of(value.version())))
                        .toList();
        List<Hint> hints =
                Stream.ofNullable(replica.hints())
                        .flatMap(List::stream)
                        .map(hint -> new Hint(hint.target(), Written.of(hint.version())))
                        .toList();
        return new Row(
                replica.node(),
                place(owners, replica.node()),
                replica.answer(),
                version == null ? "" : size,
                version == null ? null : Written.of(version),
                siblings,
                hints);
    }

    private static Row row(ClusterSnapshot snapshot, KeyCopyComparison copies, Holding holding) {
        String node = holding.node().value();
        String place = place(copies.owners(), holding.node());
        if (snapshot.copies().of(holding.node()).status() == LatestNodeCopiesReport.Status.SILENT) {
            return new Row(node, place, "unreachable", "", null, List.of(), List.of());
        }
        List<Hint> hints =
                holding.hints().stream()
                        .map(hint ->
                                new Hint(hint.target().value(), Written.of(hint.cell().version())))
                        .toList();
        CellPreview copy = holding.copy();
        if (copy == null || copy.unreadable()) {
            return new Row(node, place, answer(holding), "", null, List.of(), hints);
        }
        List<Sibling> siblings =
                snapshot.ring().keepsSiblings(copies.key())
                        ? copy.alive().stream()
                                .map(value ->
                                        new Sibling(
                                                ValueLabel.of(value), Written.of(value.version())))
                                .toList()
                        : List.of();
        return new Row(
                node,
                place,
                answer(holding),
                size(copy),
                Written.of(copy.version()),
                siblings,
                hints);
    }

    private static String answer(Holding holding) {
        return switch (holding.state()) {
            case CURRENT -> "newest";
            case OLD, CONCURRENT, MISSING, PENDING, ABSENT ->
                    holding.copy() == null ? "missing" : "stale";
            case UNREADABLE -> "unreadable";
            case UNKNOWN -> "unknown";
        };
    }

    private static String size(CellPreview copy) {
        return copy.alive().isEmpty()
                ? ValueLabel.newest(copy).text()
                : DisplayFormat.bytes(
                        copy.alive().stream().mapToLong(CellPreview.Value::bytes).sum());
    }
}
