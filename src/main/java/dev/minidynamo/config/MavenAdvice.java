package dev.minidynamo.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the users of {@code spring-boot:run} how to pass a flag that a message names. */
public final class MavenAdvice {

    /** The system property that pom.xml sets for {@code spring-boot:run}. */
    public static final String RUN_BY_MAVEN = "run-by-maven";

    private static final Pattern LAST_FLAG = Pattern.compile("(?s).*(--[a-z][\\w./:=-]*\\w)");

    private MavenAdvice() {}

    /**
     * Returns the advice. If Maven runs the program, appends the Maven command that passes the last
     * flag in the advice.
     */
    public static String addTo(String advice) {
        return Boolean.getBoolean(RUN_BY_MAVEN) ? addTo(advice, OperatingSystem.CURRENT) : advice;
    }

    public static String addTo(String advice, OperatingSystem system) {
        Matcher flag = LAST_FLAG.matcher(advice);
        // Without the quotes, PowerShell splits the argument at its first dot.
        return flag.lookingAt()
                ? "%s With Maven: %s spring-boot:run \"-Dspring-boot.run.arguments=%s\""
                        .formatted(advice, system.mavenWrapper(), flag.group(1))
                : advice;
    }
}
