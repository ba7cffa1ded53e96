package dev.minidynamo.cli.launch;

import dev.minidynamo.process.jvm.ClassCacheBuilder;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The main class with which the builds of the image and the packages record a class cache. It only
 * calls {@link ClassCacheBuilder}. The image passes its plain jar and the file for the cache. A
 * package passes only its packed jar.
 */
public final class ClassCacheRecorder {

    private ClassCacheRecorder() {}

    public static void main(String[] args) throws IOException {
        if (args.length == 2) {
            ClassCacheBuilder.recordForImage(Path.of(args[0]), Path.of(args[1]));
        } else {
            ClassCacheBuilder.recordForPackage(args[0]);
        }
    }
}
