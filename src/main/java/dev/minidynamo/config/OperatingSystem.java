package dev.minidynamo.config;

/**
 * The differences between operating systems that the program cannot find out by trying. Code that
 * depends on them takes the system as a parameter, so that tests can cover each system on any
 * machine.
 */
public enum OperatingSystem {
    /** Also stands for other kinds of Unix. */
    LINUX,
    MACOS,
    WINDOWS;

    public static final OperatingSystem CURRENT = named(System.getProperty("os.name"));

    static OperatingSystem named(String name) {
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        return name.startsWith("Mac") ? MACOS : LINUX;
    }

    /** Returns the command that runs the Maven wrapper. */
    public String mavenWrapper() {
        return this == WINDOWS ? ".\\mvnw.cmd" : "./mvnw";
    }

    /** Returns a word as it must be typed into the usual shell, which is PowerShell on Windows. */
    public String quoted(String word) {
        if (this == WINDOWS) { // PowerShell also ends a text at typographic quotes.
            return word.matches("[\\w./][\\w./:-]*")
                    ? word
                    : "'" + word.replaceAll("['‘’‚‛]", "$0$0") + "'";
        }
        return word.matches("[\\w./:@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Whether the locale limits the characters in the names of files. */
    public boolean encodesPathsByLocale() {
        return this == LINUX;
    }

    /** Whether a server can bind 127.0.0.1:8080 while another one listens on *:8080. */
    boolean allowsOverlappingBinds() {
        return this != LINUX;
    }
}
