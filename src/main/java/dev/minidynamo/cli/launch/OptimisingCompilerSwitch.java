package dev.minidynamo.cli.launch;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Java's optimising compiler. In a dashboard or agent it would take a third of the processor time
 * of the start, while the nodes need that time too. In an import or export it would take half.
 * Users start these processes with {@code java -jar}, and so without an option that switches it
 * off.
 *
 * <p>The cost of running without it is that requests to the dashboard's port are slower.
 */
public final class OptimisingCompilerSwitch {

    /** Switches it off where the program chooses the options. Nodes do not inherit this. */
    static final String OPTION = "-XX:CompilationMode=quick-only";

    /** The arguments that start a node or the lessons alone. */
    private static final Pattern NEEDS_OPTIMISING_COMPILER =
            Pattern.compile("--?(dynamo\\.)?id(=.*)?|simulate");

    private OptimisingCompilerSwitch() {}

    /** Whether the server with these arguments gains from the optimising compiler. */
    public static boolean isNeededBy(String... args) {
        return Stream.of(args).anyMatch(NEEDS_OPTIMISING_COMPILER.asMatchPredicate());
    }

    /** Leaves this process to the quick compiler, with a compiler directive (JEP 165). */
    public static void disable() {
        if (NodeCommandLine.OPTIONS.contains(OPTION)) {
            return;
        }
        try {
            Path directive = Files.createTempFile("mini-dynamo-", ".json");
            directive.toFile().deleteOnExit(); // another thread may end the process meanwhile
            try {
                Files.writeString(directive, "[{match: \"*.*\", c2: {Exclude: true}}]");
                ManagementFactory.getPlatformMBeanServer()
                        .invoke(
                                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                                "compilerDirectivesAdd",
                                new Object[] {new String[] {"\"" + directive + "\""}},
                                new String[] {String[].class.getName()});
            } finally {
                Files.delete(directive);
            }
        } catch (IOException | JMException | IllegalStateException e) {
            // The start only takes longer.
        }
    }
}
