package dev.minidynamo.cli.commands;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.VerifyReport;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.Polling;
import dev.minidynamo.config.CommandException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** {@code verify}: compares the copies of all keys, and can wait until they are equal. */
@Command(
        name = "verify",
        description =
                "Compares the copies of all keys, and names the keys that differ. Changes nothing."
                        + " The exit status is 0 only if all owners agree. Without --timeout,"
                        + " the comparison may take a minute.")
public final class VerifyCommand extends AbstractRingCommand {

    /** The default of {@code --timeout} for the comparison. The node gives up before this time. */
    private static final Duration COMPARISON_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration ROUND_PAUSE = Duration.ofMillis(500);

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "Wait until the cluster is settled and all copies are equal. The exit status"
                            + " is 1 if this takes longer.")
    private int waitSeconds;

    private final WaitProgress progress = new WaitProgress(this::printError);

    @Override
    int run() {
        if (waitSeconds < 0) {
            throw CommandException.invalidValue(
                    "wait", "" + waitSeconds, "a number of seconds, such as 60");
        }
        VerifyReport report =
                new Polling(Duration.ofSeconds(waitSeconds), ROUND_PAUSE)
                        .until(this::attempt, this::endsWait);
        json(report);
        printEscaped(headline(report));
        CopyText.table(report.differences().stream().map(VerifyCommand::row).toList())
                .forEach(this::printEscaped);
        report.missing().forEach(this::printEscaped);
        return report.equal() ? OK : FAILED;
    }

    /** During a wait, a node that is still starting or is busy is no reason to give up. */
    private VerifyReport attempt() {
        try {
            return compare();
        } catch (CommandClient.RefusalException refused) {
            if (refused.answer.status() == CommandClient.NOT_FOUND) {
                throw new CommandException(
                        FAILED,
                        refused.answer.server().name()
                                + " runs an older release, which cannot verify the copies.");
            }
            if (waitSeconds > 0 && refused.answer.status() == HttpURLConnection.HTTP_UNAVAILABLE) {
                return notCompared(refused.answer.refusal().sentence());
            }
            throw refused;
        } catch (CommandException failed) {
            if (waitSeconds > 0 && failed.exitStatus() == UNREACHABLE) {
                return notCompared(failed.sentence());
            }
            throw failed;
        }
    }

    /** First finds a node that answers, so that a frozen one does not get the long timeout. */
    private VerifyReport compare() {
        CommandClient client = client();
        client.askNode(NodeApi::ring);
        Duration timeout = isGiven("--timeout") ? nodes.timeout : COMPARISON_TIMEOUT;
        return client.askNode(node -> node.withTimeout(timeout).verify()).value();
    }

    private static VerifyReport notCompared(String clause) {
        String sentence = "Nothing was compared: " + clause;
        return new VerifyReport(false, 0, 0, List.of(), false, List.of(sentence));
    }

    private boolean endsWait(VerifyReport report) {
        if (!report.equal() && waitSeconds > 0 && !json) {
            progress.show(
                    report.differences().isEmpty()
                            ? report.missing().getFirst()
                            : headline(report));
        }
        return report.equal();
    }

    private static String headline(VerifyReport report) {
        int differing = report.differences().size();
        if (differing > 0) {
            return (report.more() ? "At least " : "")
                    + (differing == 1 ? "1 key differs." : differing + " keys differ.");
        }
        if (!report.equal()) {
            return "The copies could not be verified.";
        }
        String keys = "%,d %s".formatted(report.keys(), report.keys() == 1 ? "key" : "keys");
        return report.copiesPerKey() == 1
                ? "The cluster has " + keys + ". With N=1, there are no copies to compare."
                : "All %d copies of %s are equal.".formatted(report.copiesPerKey(), keys);
    }

    private static List<String> row(VerifyReport.Difference difference) {
        return Stream.concat(
                        Stream.of(difference.key()),
                        difference.copies().stream().map(VerifyCommand::cell))
                .toList();
    }

    private static String cell(KeyCopy copy) {
        if (copy.values().isEmpty()) {
            return copy.node() + " " + copy.state().word();
        }
        String note = copy.state().note();
        return copy.node()
                + " "
                + CopyText.values(copy.values(), CellPreview.MAX_CHARACTERS)
                + (note.isEmpty() ? "" : " (" + note + ")");
    }
}
