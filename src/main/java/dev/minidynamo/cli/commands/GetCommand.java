package dev.minidynamo.cli.commands;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.Map;

/** {@code get KEY}: prints the value of a key. */
@Command(
        name = "get",
        description = {
            "Writes a key's value to the standard output, byte for byte.",
            "If the key has several values, writes each on its own line."
        })
public final class GetCommand extends AbstractKeyCommand {

    @Option(
            names = "--r",
            paramLabel = "R",
            description = "The number of replicas that must answer.")
    private @Nullable String r;

    @Override
    int run() throws IOException {
        FailoverClient.ServerResponse answer =
                send(FailoverClient.Call.of("GET", path(parameter("r", r))));
        if (answer.status() == FailoverClient.NOT_FOUND) {
            json(Map.of("found", false));
            if (!json) {
                error("the key \"" + key + "\" does not exist.");
            }
            return FAILED;
        }
        if (answer.status() == FailoverClient.SEVERAL) {
            return several(answer);
        }
        if (!answer.ok()) {
            return refused(answer);
        }
        if (json) {
            json(facts(answer));
        } else {
            System.out.write(answer.bytes());
        }
        return OK;
    }

    private int several(FailoverClient.ServerResponse answer) {
        JsonNode values = answer.json().path("values");
        String context = answer.header(FailoverClient.CONTEXT);
        ObjectNode facts = object().put("found", true).put("url", answer.url());
        json(facts.set("values", values).put("context", context));
        for (JsonNode value : values) {
            line(value.path("value").asString(value.path("valueBase64").asString("")));
        }
        if (!json) {
            error(
                    ("the key has %d concurrent values. To replace them with one value: put %s"
                                    + " VALUE --context=%s")
                            .formatted(values.size(), key, context));
        }
        return OK;
    }

    private static ObjectNode facts(FailoverClient.ServerResponse answer) {
        ObjectNode facts =
                object().put("found", true)
                        .put("url", answer.url())
                        .put("version", answer.header("ETag"))
                        .put("contentType", answer.header("Content-Type"))
                        .put("consistency", answer.header("Dynamo-Consistency"))
                        .put("replicas", answer.header(FailoverClient.REPLICAS));
        String context = answer.header(FailoverClient.CONTEXT);
        return (context == null ? facts : facts.put("context", context))
                .put("valueBase64", answer.bytes());
    }
}
