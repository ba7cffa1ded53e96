package dev.minidynamo.cli.commands;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.KeyPlacement;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.client.NodeResult.Answered;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.store.model.Key;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** {@code explain KEY}: shows what each node holds of a key. */
@Command(
        name = "explain",
        description =
                "Shows each node's copy of a key, and the hints that wait. Unlike a read, it"
                        + " repairs nothing.")
public final class ExplainCommand extends AbstractRingCommand {

    @Mixin private final KeySpelling spelling = new KeySpelling();

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Override
    int run() {
        Answered<KeyReplicasReport> answer = askAboutListedKey();
        KeyReplicasReport report = answer.value();
        if (report.copies().isEmpty()) {
            throw new CommandException(
                    FAILED,
                    answer.answer().server().name()
                            + " runs an older release, which does not report the copies. Name"
                            + " another node with --url.");
        }
        json(answer.answer().json());
        printPlace(report.place());
        List<KeyCopy> copies =
                report.copies().stream().sorted(Comparator.comparing(KeyCopy::node)).toList();
        printCopies(copies);
        printHints(copies);
        return OK;
    }

    /** Chooses between the two meanings of a text as {@code get} does, but without a read. */
    private Answered<KeyReplicasReport> askAboutListedKey() {
        CommandClient client = client();
        byte[] literal = spelling.literal(key);
        byte[] unprintable = spelling.unprintable(key);
        if (unprintable == null) {
            return ask(client, literal);
        }
        if (literal.length <= Key.MAX_BYTES) {
            Answered<KeyReplicasReport> answer = ask(client, literal);
            if (answer.value().copies().stream().anyMatch(copy -> copy.bytes() != null)) {
                return answer;
            }
        }
        return ask(client, unprintable);
    }

    private static Answered<KeyReplicasReport> ask(CommandClient client, byte[] bytes) {
        EncodedKey encoded = EncodedKey.of(KeySpelling.keyOf(bytes));
        return client.askNode(node -> node.replicas(encoded));
    }

    private void printPlace(KeyPlacement place) {
        printEscaped(
                "%s has the token %s, in partition %d. Owners: %s."
                        .formatted(
                                place.key(),
                                place.token(),
                                place.partition(),
                                String.join(", ", place.primaries())));
    }

    private void printCopies(List<KeyCopy> copies) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("node", "role", "copy", "written", "value"));
        for (KeyCopy copy : copies) {
            List<ValueLabel> values =
                    copy.siblings().isEmpty()
                            ? copy.values()
                            : copy.siblings().stream().map(KeyCopy.Sibling::value).toList();
            KeyCopy.Written version = copy.version();
            rows.add(
                    List.of(
                            copy.node(),
                            copy.owner() ? "owner" : "fallback",
                            copy.state().word(),
                            version == null ? "" : CopyText.written(version),
                            version == null ? "" : CopyText.values(values)));
        }
        CopyText.table(rows).forEach(this::printEscaped);
    }

    private void printHints(List<KeyCopy> copies) {
        for (KeyCopy keeper : copies) {
            for (KeyCopy.Hint hint : keeper.hints()) {
                printEscaped(
                        "%s keeps %s hint for %s, written %s: %s"
                                .formatted(
                                        keeper.node(),
                                        hint.old() ? "an old" : "a",
                                        hint.target(),
                                        CopyText.written(hint.version()),
                                        CopyText.values(hint.values())));
            }
        }
        if (copies.stream().allMatch(copy -> copy.hints().isEmpty())) {
            boolean allKnown = copies.stream().noneMatch(copy -> copy.state().isUncertain());
            printLine(allKnown ? "No hint waits." : "No hint waits on the nodes that answered.");
        }
    }
}
