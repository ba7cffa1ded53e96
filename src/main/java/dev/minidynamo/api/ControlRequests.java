package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The fields of the requests to a dashboard's {@code /control}, as one record for each kind of
 * request. Each field may be missing, and the dashboard refuses all other fields.
 */
public final class ControlRequests {

    private ControlRequests() {}

    /** With {@code wait}, the response comes when the nodes have noticed the action. */
    public record Wait(@JsonProperty("wait") boolean untilNoticed) {}

    /**
     * A fault of the link between {@code a} and {@code b}, or of all links of {@code a}. Without a
     * {@code kind}, the link is slowed if a delay or a loss is given, and cut otherwise.
     */
    @JsonInclude(Include.NON_NULL)
    public record Link(
            @Nullable String a,
            @Nullable String b,
            @Nullable String kind,
            @Nullable Integer delayMillis,
            @Nullable Integer lossPercent,
            @Nullable Integer seconds,
            @JsonProperty("wait") boolean untilNoticed) {}

    /** Separates {@code nodes} from the other members, or else the first half of the members. */
    @JsonInclude(Include.NON_NULL)
    public record Split(
            @Nullable List<String> nodes,
            @Nullable Integer seconds,
            @JsonProperty("wait") boolean untilNoticed) {}

    /** Either one new node, optionally with its name, or the size that the cluster is to have. */
    @JsonInclude(Include.NON_NULL)
    public record NewNodes(@Nullable String id, @Nullable Integer count) {}

    /** With {@code dead}, the node is removed at once, without handing over its data. */
    public record Removal(boolean dead) {}

    /**
     * Switches the dashboard's traffic on or off, and chooses the R, W and mode of its requests.
     */
    public record Traffic(
            @Nullable Boolean on, @Nullable Integer r, @Nullable Integer w, @Nullable String mode) {

        public Quorum quorum() {
            return new Quorum(r, w, mode);
        }
    }

    /** The R, W and mode of the traffic's requests. */
    public record Quorum(@Nullable Integer r, @Nullable Integer w, @Nullable String mode) {}

    /**
     * With {@code wait}, a scenario waits for the user before each step. With {@code pause}, it
     * waits for this number of seconds.
     */
    public record ScenarioStart(
            @JsonProperty("wait") boolean stepByStep, @Nullable Integer pause) {}

    /** With {@code download}, browsers save the report of a scenario as a file. */
    public record Report(@Nullable String download) {}
}
