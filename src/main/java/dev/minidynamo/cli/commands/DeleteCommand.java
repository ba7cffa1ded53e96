package dev.minidynamo.cli.commands;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code delete KEY}: deletes a key. */
@Command(name = "delete", description = "Deletes a key. Succeeds even if the key does not exist.")
public final class DeleteCommand extends AbstractKeyCommand {

    @Option(
            names = "--w",
            paramLabel = "W",
            description = "The number of replicas that must store the deletion.")
    private @Nullable String w;

    @Option(
            names = "--context",
            paramLabel = "CONTEXT",
            description =
                    "The context that get printed. The deletion removes exactly the values that"
                            + " were read.")
    private @Nullable String context;

    @Override
    int run() {
        String path = path(parameter("w", w));
        FailoverClient.Call call = new FailoverClient.Call("DELETE", path, null, context);
        return reportWrite(send(call), "deleted");
    }
}
