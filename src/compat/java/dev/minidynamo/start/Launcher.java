package dev.minidynamo.start;

/** A main class of earlier releases, for scripts that name it. */
public final class Launcher {

    private Launcher() {}

    public static void main(String[] args) throws Exception {
        dev.minidynamo.cli.launch.Launcher.main(args);
    }
}
