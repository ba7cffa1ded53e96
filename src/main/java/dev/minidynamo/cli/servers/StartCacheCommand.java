package dev.minidynamo.cli.servers;

import dev.minidynamo.process.jvm.ClassCacheBuilder;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;

/**
 * {@code start-cache}: records the method profiles with which new nodes reach their full speed
 * sooner. The exit status is 0 even if nothing was recorded, because nodes also work without
 * profiles.
 */
@Command(
        name = "start-cache",
        mixinStandardHelpOptions = true,
        description =
                "Records profiles, with which new nodes reach their full speed sooner. Takes about"
                        + " two minutes on two cores.")
final class StartCacheCommand implements Runnable {

    @Spec private @Nullable CommandSpec spec;

    @Override
    public void run() {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        try {
            ClassCacheBuilder.recordProfiles(out::println);
        } catch (IOException e) {
            out.println("Nothing was recorded, because " + e.getMessage() + ".");
        }
    }
}
