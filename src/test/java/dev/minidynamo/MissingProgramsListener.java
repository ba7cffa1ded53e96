package dev.minidynamo;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Prints one line after the last test, if tests were skipped for lack of a program. */
public final class MissingProgramsListener implements LauncherSessionListener {

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        if (!ExternalProgram.missingSoFar().isEmpty()) {
            System.out.println(
                    "Some tests were skipped. To run them, install "
                            + String.join("; ", ExternalProgram.missingSoFar())
                            + ".");
        }
    }
}
