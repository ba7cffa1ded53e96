package dev.minidynamo.cli.commands;

import picocli.CommandLine.Command;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** {@code explain KEY}: reads a key and shows what each replica answered. */
@Command(
        name = "explain",
        description =
                "Reads a key and shows how: which nodes keep it, what each replica answered, and"
                        + " the result.")
public final class ExplainCommand extends AbstractKeyCommand {

    private static final String STEP = "  ";

    @Override
    int run() {
        FailoverClient.ServerResponse answer =
                send(FailoverClient.Call.of("GET", path("&explain=true")));
        JsonNode response = answer.json();
        if (!response.has("replicas")) {
            return refused(answer);
        }
        json(response);
        fields(response, "");
        return answer.ok() ? OK : FAILED;
    }

    /** Prints JSON as indented lines without quotes and braces. */
    private void fields(JsonNode object, String indent) {
        object.properties().forEach(field -> value(field.getKey(), field.getValue(), indent));
    }

    private void value(String name, JsonNode value, String indent) {
        if (value.isObject()) {
            line(indent + name);
            fields(value, indent + STEP);
        } else if (value.isArray()) {
            list(name, value, indent);
        } else {
            line(indent + name + ": " + FailoverClient.scalar(value));
        }
    }

    private void list(String name, JsonNode array, String indent) {
        List<String> words = new ArrayList<>();
        boolean plain = true;
        for (JsonNode item : array) {
            plain = plain && item.isValueNode();
            words.add(item.isValueNode() ? FailoverClient.scalar(item) : inline(item));
        }
        if (plain) {
            line(indent + name + ": " + (words.isEmpty() ? "none" : String.join(", ", words)));
            return;
        }
        line(indent + name);
        words.forEach(word -> line(indent + STEP + word));
    }

    private static String inline(JsonNode item) {
        List<String> words = new ArrayList<>();
        item.properties()
                .forEach(field -> {
                    JsonNode value = field.getValue();
                    boolean telling = !value.isNull() && !value.toString().equals("[]");
                    if (telling) {
                        words.add(field.getKey() + "=" + FailoverClient.scalar(value));
                    }
                });
        return String.join("  ", words);
    }
}
