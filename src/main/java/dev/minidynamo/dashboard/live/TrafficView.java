package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.QuorumSetting;
import dev.minidynamo.api.RequestCounts;

import java.util.List;

/**
 * The switch <i>Traffic</i>, and the counts of its last run.
 *
 * @param rows the counts of the last few settings; the current setting is the last one
 * @param failure why requests fail at present, or an empty text
 * @param unusual whether the traffic is on, and its setting is not the cluster's default
 */
public record TrafficView(boolean on, List<Row> rows, String failure, boolean unusual) {

    public static final TrafficView NEVER_ON = new TrafficView(false, List.of(), "", false);

    public record Row(QuorumSetting setting, RequestCounts counts) {}

    /** Returns the counts of the current setting. */
    public RequestCounts counts() {
        return rows.isEmpty() ? RequestCounts.NONE : rows.getLast().counts();
    }

    /** Returns "ok", "failing" or "recovered", which decides the colour of the failures. */
    public String state() {
        if (counts().failed() == 0) {
            return "ok";
        }
        return failure.isEmpty() ? "recovered" : "failing";
    }

    /** Whether the run has had only the default setting, so that the counter says enough. */
    public boolean plain() {
        return !unusual && rows.size() < 2;
    }

    public List<String> headings() {
        return RequestCounts.HEADINGS;
    }
}
