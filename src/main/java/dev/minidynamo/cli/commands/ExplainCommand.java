package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.ServerAnswer;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.JsonNode;

/** {@code explain KEY}: reads a key and shows what each replica answered. */
@Command(
        name = "explain",
        description =
                "Reads a key and shows how: which nodes keep it, what each replica answered, and"
                        + " the result.")
public final class ExplainCommand extends AbstractKeyCommand {

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Override
    int run() {
        ServerAnswer answer = send(KeyLine.get(listedKey(key)), KeyQuery.NONE.explained());
        JsonNode response = answer.json();
        if (!response.has("replicas")) {
            return reportRefusal(answer);
        }
        json(response);
        new JsonOutline(this::printEscaped).print(response);
        return answer.ok() ? OK : FAILED;
    }
}
