package dev.minidynamo.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.Map;

class JavaOptionVariablesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-XX:+UseG1GC|''",
                "-Dx=1 -XX:+UseZGC -Dy=2|-Dx=1  -Dy=2",
                "-agentlib:jdwp=transport=dt_socket,server=y,address=5005 -Dx=1|-Dx=1",
                "-Dcom.sun.management.jmxremote.port=9999"
                        + " -Dcom.sun.management.jmxremote.ssl=false|''",
                "-XX:+UseStringDeduplication -javaagent:a.jar|-XX:+UseStringDeduplication"
                        + " -javaagent:a.jar",
            })
    void aNodeInheritsNoDebuggerJmxOrCollectorOptions(String given, String inherited) {
        Map<String, String> environment = new HashMap<>(Map.of("JAVA_TOOL_OPTIONS", given));
        JavaOptionVariables.prepare(environment);
        assertThat(environment)
                .isEqualTo(inherited.isEmpty() ? Map.of() : Map.of("JAVA_TOOL_OPTIONS", inherited));
    }
}
