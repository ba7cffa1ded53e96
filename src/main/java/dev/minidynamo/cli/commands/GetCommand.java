package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.ValueFields;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.config.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.HttpURLConnection;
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
            description = "The number of replicas that must answer, or one, quorum or all.")
    private @Nullable String r;

    @Option(
            names = "--watch",
            description =
                    "Go on, and print each new state on a line, until Ctrl+C or until the reader of"
                            + " a pipe ends.")
    private boolean watch;

    @Option(
            names = "--explain",
            description =
                    "Print how the key was read: which nodes keep it, what each replica answered,"
                            + " and the result.")
    private boolean explain;

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Override
    int run() throws IOException {
        if (watch && explain) {
            throw new CommandException("--explain and --watch exclude each other.");
        }
        KeyLine read = KeyLine.get(listedKey(key));
        KeyQuery query = KeyQuery.NONE.r(r);
        if (explain) {
            return printExplanation(send(read, query.explained()));
        }
        if (!watch) {
            return print(send(read, query));
        }
        KeyClient nodes = client.client();
        return watch(
                nodes,
                mode.addTo(query).pathOf(read),
                answer -> {
                    warnIfSloppy(mode, nodes);
                    print(answer);
                });
    }

    private int printExplanation(ServerAnswer answer) {
        JsonNode report = answer.json();
        if (!report.has("replicas")) {
            return reportRefusal(answer);
        }
        json(report);
        new JsonOutline(this::printEscaped).print(report);
        return answer.ok() ? OK : FAILED;
    }

    private int print(ServerAnswer response) throws IOException {

        if (response.status() == CommandClient.NOT_FOUND) {
            json(Map.of("found", false));
            if (!json) {
                printError("the key \"" + key + "\" does not exist.");
            }
            return FAILED;
        }
        if (response.status() == HttpURLConnection.HTTP_MULT_CHOICE) {
            return printSiblings(response);
        }
        if (!response.ok()) {
            return reportRefusal(response);
        }
        if (json) {
            json(toJson(response));
        } else {
            System.out.write(response.http().bytes());
            if (watch) {
                System.out.println();
            }
        }
        return OK;
    }

    private int printSiblings(ServerAnswer response) {
        JsonNode values = response.json().path("values");
        String context = response.header(KeyHeaders.CONTEXT);
        ObjectNode result = newJsonObject().put("found", true).put("url", response.server().name());
        json(result.set("values", values).put("context", context));
        for (JsonNode value : values) {
            printLine(value.path("value").asString(value.path("valueBase64").asString("")));
        }
        if (!json) {
            printError(
                    ("the key has %d concurrent values. To replace them with one value: put %s"
                                    + " VALUE --context=%s")
                            .formatted(values.size(), key, context));
        }
        return OK;
    }

    private static ObjectNode toJson(ServerAnswer response) {
        ObjectNode result =
                newJsonObject()
                        .put("found", true)
                        .put("url", response.server().name())
                        .put("version", response.header("ETag"))
                        .put("contentType", response.header("Content-Type"))
                        .put("consistency", response.header(KeyHeaders.CONSISTENCY))
                        .put("replicas", response.header(KeyHeaders.REPLICAS));
        String expires = response.header(KeyHeaders.EXPIRES);
        if (expires != null) {
            result.put("expiresAtMillis", Long.parseLong(expires));
        }
        String text = ValueFields.plainText(response.http().bytes());
        if (text != null) {
            result.put("value", text);
        }
        String context = response.header(KeyHeaders.CONTEXT);
        return (context == null ? result : result.put("context", context))
                .put("valueBase64", response.http().bytes());
    }
}
