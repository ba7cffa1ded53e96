package dev.minidynamo.store.protocol;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What a node tells its peers about incarnations, so that a node in a former folder learns that it
 * is outdated.
 *
 * @param starting the sender's incarnation; null once its {@link RecordCountWatermark} names it
 * @param replaced the incarnations in which members have started again, although the sender has
 *     seen them replaced. Incarnations are random, so the list needs no names.
 */
public record IncarnationReport(@Nullable Integer starting, List<Integer> replaced) {

    /** The report of a node that has caught up, in a cluster without former folders. */
    public static final IncarnationReport NONE = new IncarnationReport(null, List.of());
}
