package dev.minidynamo.cli.launch;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Switches off Java's optimising compiler in a dashboard or an agent. During their start, it would
 * take processor time that the nodes need. Users start these processes with {@code java -jar}, and
 * so without an option that switches it off.
 *
 * <p>The cost of running without it is that requests to the dashboard's port are slower.
 */
public final class OptimisingCompilerSwitch {

    private OptimisingCompilerSwitch() {}

    /**
     * Adds a compiler directive (JEP 165), after which this process uses only Java's quick compiler
     * (C1).
     */
    public static void disable() {
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.matches(".*(=quick-only|TieredStopAtLevel=1)"))) {
            return; // the image and spring-boot:run have switched it off already
        }
        try {
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            Path directive = Files.createTempFile("mini-dynamo-", ".json");
            try {
                Files.writeString(directive, "[{match: \"*.*\", c2: {Exclude: true}}]");
                server.invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "compilerDirectivesAdd",
                        new Object[] {new String[] {"\"" + directive + "\""}},
                        new String[] {String[].class.getName()});
            } finally {
                Files.delete(directive);
            }
        } catch (IOException | JMException | IllegalStateException e) {
            // If the switch fails, the start only takes longer.
        }
    }
}
