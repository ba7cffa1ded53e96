package dev.minidynamo.cli.commands;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Prints a JSON object as indented lines without quotes and braces. */
final class JsonOutline {

    private static final String INDENT = "  ";

    private final Consumer<String> printer;

    /**
     * @param printer gets each line, which may contain control characters
     */
    JsonOutline(Consumer<String> printer) {
        this.printer = printer;
    }

    void print(JsonNode object) {
        printFields(object, "");
    }

    private void printFields(JsonNode object, String indent) {
        object.properties().forEach(field -> printValue(field.getKey(), field.getValue(), indent));
    }

    private void printValue(String name, JsonNode value, String indent) {
        if (value.isObject()) {
            printer.accept(indent + name);
            printFields(value, indent + INDENT);
        } else if (value.isArray()) {
            printList(name, value, indent);
        } else {
            printer.accept(indent + name + ": " + CommandClient.scalar(value));
        }
    }

    private void printList(String name, JsonNode array, String indent) {
        List<String> items = new ArrayList<>();
        boolean plain = true;
        for (JsonNode item : array) {
            plain = plain && item.isValueNode();
            items.add(item.isValueNode() ? CommandClient.scalar(item) : inline(item));
        }
        if (plain) {
            printer.accept(
                    indent + name + ": " + (items.isEmpty() ? "none" : String.join(", ", items)));
            return;
        }
        printer.accept(indent + name);
        items.forEach(text -> printer.accept(indent + INDENT + text));
    }

    private static String inline(JsonNode item) {
        return item.properties().stream()
                .filter(field ->
                        !field.getValue().isNull() && !field.getValue().toString().equals("[]"))
                .map(field -> field.getKey() + "=" + CommandClient.scalar(field.getValue()))
                .collect(Collectors.joining("  "));
    }
}
