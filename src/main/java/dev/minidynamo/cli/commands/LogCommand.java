package dev.minidynamo.cli.commands;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.server.runtime.DataDirectoryInUseException;
import dev.minidynamo.server.runtime.ReadOnlyFileDisk;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.offline.LogListing;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.LogPosition;
import dev.minidynamo.store.storage.wal.ReadOnlySegment.Flaw;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.ObjectWriter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * {@code log FOLDER}: prints the records of a node's write-ahead log. Remarks go to the standard
 * error, so that each line of the standard output is one record.
 */
@Command(
        name = "log",
        description =
                "Prints the records of the write-ahead log in a node's data folder, also while the"
                        + " node runs. Changes nothing.")
public final class LogCommand extends AbstractClientCommand {

    /** The limit of {@code --tail}, whose records' positions are kept in memory. */
    static final int MAX_TAIL = 100_000;

    /** Lines are collected up to this size, because a write for each one is slow. */
    private static final int BUFFER_CHARACTERS = 64 << 10;

    @Parameters(
            index = "0",
            paramLabel = "FOLDER",
            description = "The data folder of one node, such as data/n1, or a backup of it.")
    private String folder = "";

    @Option(names = "--key", paramLabel = "KEY", description = "Print only the records of a key.")
    private @Nullable String key;

    @Mixin private final KeySpelling spelling = new KeySpelling();

    @Option(names = "--tail", paramLabel = "COUNT", description = "Print only the last records.")
    private @Nullable Integer tail;

    /** The meanings of {@code --key}; empty if all keys are wanted. */
    private List<Key> wanted = List.of();

    /** Thrown to end the listing when nobody reads the output any more. */
    private static final class OutputClosedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Override
    int run() {
        if (tail != null && (tail < 0 || tail > MAX_TAIL)) {
            throw CommandException.invalidValue(
                    "tail", "" + tail, "a number of records, from 0 to " + MAX_TAIL);
        }
        if (key != null) {
            byte[] unprintable = spelling.unprintable(key);
            byte[] literal = spelling.literal(key);
            boolean onlyUnprintable = unprintable != null && literal.length > Key.MAX_BYTES;
            wanted =
                    Stream.of(onlyUnprintable ? null : literal, unprintable)
                            .filter(Objects::nonNull)
                            .map(KeySpelling::keyOf)
                            .toList();
        }
        Path path = Path.of(resolveHome(folder));
        try {
            return print(open(path));
        } catch (IOException e) {
            throw new CommandException(
                    path + " cannot be read: " + CommandException.cause(e) + ".");
        } catch (OutputClosedException closed) {
            return StandardOutput.statusAfterError();
        }
    }

    private static LogListing open(Path path) throws IOException {
        ReadOnlyFileDisk disk = new ReadOnlyFileDisk(path);
        if (!Files.isDirectory(path.toRealPath()) || !LogListing.isIn(disk)) {
            throw new CommandException(
                    path
                            + " has no log. Give the data folder of one node, which contains the"
                            + " folder kv, such as data/n1.");
        }
        return LogListing.open(disk, isInUse(disk));
    }

    private static boolean isInUse(ReadOnlyFileDisk disk) throws IOException {
        try {
            disk.requireUnused();
            return false;
        } catch (DataDirectoryInUseException inUse) {
            return true;
        }
    }

    private int print(LogListing log) throws IOException {
        log.damagedFiles().forEach(phrase -> printError(phrase + "."));
        LogPosition replayStart = log.replayStart();
        Printer printer =
                tail == null
                        ? new Printer(0, Long.MAX_VALUE, replayStart)
                        : new Printer(startOfTail(log, tail), tail, replayStart);
        try {
            log.forEach(printer);
        } finally {
            printer.flush();
        }
        String records =
                "%,d %s".formatted(printer.replayed, printer.replayed == 1 ? "record" : "records");
        printError(
                replayStart.equals(LogPosition.START)
                        ? "a restart would replay the whole log: " + records + "."
                        : "a restart would load the snapshot, and replay %s from %s on."
                                .formatted(records, LogLine.place(replayStart.position())));
        return printer.foundDamage || !log.damagedFiles().isEmpty() ? FAILED : OK;
    }

    /** Reads the log once to find its last records, so that no value has to be kept in memory. */
    private long startOfTail(LogListing log, int count) throws IOException {
        Deque<Long> positions = new ArrayDeque<>();
        log.forEach(
                new LogListing.Visitor() {
                    @Override
                    public void onRecord(long position, CellRecord record) {
                        if (isWanted(record)) {
                            positions.add(position);
                        }
                        if (positions.size() > count) {
                            positions.remove();
                        }
                    }

                    @Override
                    public void onFlaw(String path, Flaw flaw) {}
                });
        return positions.isEmpty() ? Long.MAX_VALUE : positions.element();
    }

    private boolean isWanted(CellRecord record) {
        return wanted.isEmpty() || wanted.contains(HiddenKey.clientKeyOf(record.key()));
    }

    /** Prints some of the wanted records, and every flaw. */
    private final class Printer implements LogListing.Visitor {
        private final ObjectWriter writer = jsonWriter();
        private final StringBuilder lines = new StringBuilder();
        private final long firstPosition;
        private final LogPosition replayStart;
        private long remaining;
        private long replayed;
        private boolean foundDamage;

        Printer(long firstPosition, long count, LogPosition replayStart) {
            this.firstPosition = firstPosition;
            this.remaining = count;
            this.replayStart = replayStart;
        }

        @Override
        public void onRecord(long position, CellRecord record) {
            replayed += position >= replayStart.position() ? 1 : 0;
            if (position < firstPosition || remaining == 0 || !isWanted(record)) {
                return;
            }
            remaining--;
            LogLine line = new LogLine(position, record);
            lines.append(
                            json
                                    ? TerminalText.escapeJson(
                                            writer.writeValueAsString(line.json()))
                                    : TerminalText.escape(line.text()))
                    .append(System.lineSeparator());
            if (lines.length() >= BUFFER_CHARACTERS) {
                flush();
            }
        }

        void flush() {
            out().append(lines);
            lines.setLength(0);
            if (out().checkError() || System.out.checkError()) {
                throw new OutputClosedException();
            }
        }

        @Override
        public void onFlaw(String path, Flaw flaw) {
            flush();
            String place = LogLine.place(flaw.position());
            foundDamage |= flaw.kind() == Flaw.Kind.DAMAGED;
            printError(
                    switch (flaw.kind()) {
                        case TORN ->
                                "the record at %s is torn: its write was interrupted. A restart cuts off these %,d bytes of %s."
                                        .formatted(place, flaw.bytes(), path);
                        case DAMAGED ->
                                flaw.bytes() == 0
                                        ? "records are missing at %s, in %s.".formatted(place, path)
                                        : "%,d bytes at %s are damaged, in %s."
                                                .formatted(flaw.bytes(), place, path);
                        case SKIPPED ->
                                "%,d bytes at %s were damaged, and the node already skips them."
                                        .formatted(flaw.bytes(), place);
                    });
        }
    }
}
