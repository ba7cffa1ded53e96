package dev.minidynamo.cli.servers;

import dev.minidynamo.api.BuildVersion;
import dev.minidynamo.config.CommandLineFlags;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

/** A command that starts a server. Its flags become Spring properties. */
@Command(mixinStandardHelpOptions = true, versionProvider = AbstractServerCommand.Version.class)
public abstract class AbstractServerCommand implements Callable<Integer> {

    /** The result of a command that has started a server. The process then keeps running. */
    static final int RUNNING = -1;

    @Spec private @Nullable CommandSpec spec;

    /** Properties of Spring Boot, such as {@code --server.port=8090}, and mistyped flags. */
    @Unmatched private List<String> unmatched = new ArrayList<>();

    /** Prints the version of the program and of Java. */
    static final class Version implements IVersionProvider {

        @Override
        public String[] getVersion() {
            BuildVersion build = BuildVersion.ofThisProgram();
            String commit = build.commit() == null ? "" : ", commit " + build.commit();
            return new String[] {
                "Mini Dynamo " + build.number() + commit + ", Java " + Runtime.version()
            };
        }
    }

    abstract void start(CommandLineFlags flags);

    @Override
    public final Integer call() {
        start(CommandLineFlags.of(Objects.requireNonNull(spec), unmatched));
        return RUNNING;
    }
}
