package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A dashboard's answer to an action that it has carried out.
 *
 * @param detail a sentence about the result
 * @param addresses the addresses of all nodes; null unless the action adds nodes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ControlResult(boolean done, String detail, @Nullable List<String> addresses) {

    public static ControlResult of(String detail) {
        return new ControlResult(true, detail, null);
    }
}
