package dev.minidynamo.server.http;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus;

import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.annotation.JsonAppend;
import tools.jackson.databind.cfg.ContextAttributes;
import tools.jackson.databind.json.JsonMapper;

import java.util.Map;

/** Writes the JSON of a node's responses. */
public final class ResponseJson {

    /**
     * The JSON mapper of the API, which {@code spring.jackson.*} does not change. It adds the
     * fields {@code lastPushed} and {@code restamped}, which are always 0 now, for clients that
     * expect them.
     */
    public static final JsonMapper MAPPER =
            JsonMapping.MAPPER
                    .rebuild()
                    .addMixIn(AntiEntropyStatus.class, WithLastPushed.class)
                    .addMixIn(CoordinatorStatus.class, WithRestamped.class)
                    .defaultAttributes(
                            ContextAttributes.getEmpty()
                                    .withSharedAttributes(Map.of("lastPushed", 0, "restamped", 0)))
                    .build();

    @JsonAppend(attrs = @JsonAppend.Attr("lastPushed"))
    private interface WithLastPushed {}

    @JsonAppend(attrs = @JsonAppend.Attr("restamped"))
    private interface WithRestamped {}

    private ResponseJson() {}

    /** Returns JSON with each field and each element on a line of its own, as jq prints it. */
    public static String indented(Object answer) {
        Separators separators =
                Separators.createDefaultInstance()
                        .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                        .withObjectEmptySeparator("")
                        .withArrayEmptySeparator("");
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer =
                new DefaultPrettyPrinter(separators)
                        .withObjectIndenter(indenter)
                        .withArrayIndenter(indenter);
        return MAPPER.writer().with(printer).writeValueAsString(answer) + "\n";
    }
}
