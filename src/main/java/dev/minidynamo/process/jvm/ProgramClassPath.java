package dev.minidynamo.process.jvm;

import java.nio.file.Path;

/** Where the classes of this process come from, and which of them start the program. */
public final class ProgramClassPath {

    /** The class that loads the program. A node that runs from a class path starts with it. */
    static final String LOADER = "dev.minidynamo.cli.launch.UnpackedProgramLoader";

    /** The class that the loader calls. */
    public static final String APPLICATION = "dev.minidynamo.MiniDynamoApplication";

    private static final String CLASS_PATH = "java.class.path";

    /** The system property with the original class path, if this process runs from a copy. */
    private static final String ORIGINAL = "original-class-path";

    private ProgramClassPath() {}

    /** Returns the class path with which this process was started. */
    static String original() {
        return System.getProperty(ORIGINAL, current());
    }

    /** Returns the class path from which this process loads its classes. */
    public static String current() {
        return System.getProperty(CLASS_PATH);
    }

    /** Records that this process runs from an unpacked copy from now on. */
    public static void switchTo(Path jar) {
        System.setProperty(ORIGINAL, current());
        System.setProperty(CLASS_PATH, jar.toString()); // libraries read it
    }
}
