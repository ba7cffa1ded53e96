package dev.minidynamo.process;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The environment variables from which every Java process takes options. The nodes inherit them
 * from the process that starts them.
 */
public final class JavaOptionVariables {

    private static final List<String> VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /**
     * The options with which a node could not start. A debugger and JMX use a port, which the
     * parent process has taken. A node gets its garbage collector on the command line, and Java
     * refuses a second one.
     */
    private static final Pattern NOT_FOR_NODES =
            Pattern.compile(
                    "(?<!\\S)(-agentlib:jdwp|-Xrunjdwp|-Dcom\\.sun\\.management\\.|-XX:[+-]Use\\w*GC\\b)\\S*");

    private JavaOptionVariables() {}

    /** Returns the variables that a node gets from this process. */
    public static Map<String, String> ofNodes() {
        Map<String, String> variables = new HashMap<>(System.getenv());
        variables.keySet().retainAll(VARIABLES);
        prepare(variables);
        return variables;
    }

    /** Removes the options that would keep a node from starting. */
    static void prepare(Map<String, String> environment) {
        for (String variable : VARIABLES) {
            environment.computeIfPresent(
                    variable,
                    (_, options) -> {
                        String others = NOT_FOR_NODES.matcher(options).replaceAll("").strip();
                        return others.isEmpty() ? null : others; // null removes the variable
                    });
        }
    }
}
