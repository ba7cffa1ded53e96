package dev.minidynamo.client.bulk;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeySource;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One import, by the command or the dashboard. It stores the entries of a file in parts, one after
 * the other, and reads the next part meanwhile. An entry replaces all values of a cart, so carts
 * are read before they are written.
 */
public final class KeyImport {

    /** The number of entries with each result. */
    public record Counts(long stored, long expired, long alreadyThere, long repeated) {

        public static final Counts NONE = new Counts(0, 0, 0, 0);

        public long total() {
            return stored + expired + alreadyThere + repeated;
        }

        /** Returns a sentence for each reason for which keys were skipped. */
        public List<String> summary() {
            List<String> sentences = new ArrayList<>();
            if (expired > 0) {
                sentences.add("keys that have expired: " + expired + ".");
            }
            if (alreadyThere > 0) {
                sentences.add("keys that already exist: " + alreadyThere + ".");
            }
            return sentences;
        }
    }

    private enum Fate {
        STORED,
        EXPIRED,
        ALREADY_THERE,
        /** An earlier entry has the same key, and has been counted already. */
        REPEATED,
        /** A write has failed, and may still take effect. */
        UNKNOWN,
        NOT_STORED
    }

    /** An entry of the file on its way to the cluster. */
    private static final class Entry {

        final int line;
        final boolean isRead;
        KeyLine request;
        Fate fate = Fate.NOT_STORED;
        @Nullable ClientException failure;

        Entry(KeyLine request, int line, boolean isRead) {
            this.request = request;
            this.line = line;
            this.isRead = isRead;
        }
    }

    private final KeyClient client;
    private final BatchSender sender;
    private final boolean onlyMissing;
    private final Consumer<Counts> progress;
    private final RepeatedKeys repeated;
    private Counts counts = Counts.NONE;

    /**
     * @param onlyMissing whether keys that exist keep their values
     * @param progress is called after each part
     */
    public KeyImport(
            KeyClient client, KeyQuery query, boolean onlyMissing, Consumer<Counts> progress) {
        this.client = client;
        this.sender = new BatchSender(client, onlyMissing ? query.complete() : query);
        this.onlyMissing = onlyMissing;
        this.progress = progress;
        this.repeated = new RepeatedKeys(onlyMissing);
    }

    /**
     * Returns the keys that occurred in more than one entry. The result is complete only after the
     * import.
     */
    public RepeatedKeys repeated() {
        return repeated;
    }

    /**
     * Stores all entries up to the end of the file.
     *
     * @throws ClientException if an entry is invalid or cannot be stored. The message says which
     *     one it is, and what is stored.
     * @throws IOException if the file cannot be read; the entries that were read are stored
     */
    public Counts run(KeySource file) throws IOException {
        try {
            new PartReader(client.runtime(), file).forEachPart(this::storeInOrder);
            return counts;
        } catch (InvalidInputException invalid) {
            throw new ClientException(
                    ClientException.Kind.INVALID,
                    "stopped at line %d: %s %s"
                            .formatted(
                                    file.line(), invalid.sentence(), whatIsStored(null, List.of())),
                    invalid);
        }
    }

    // ---- storing one part

    /**
     * Stores a part. If a key that is read before it is written occurs a second time, the part is
     * split there, because the second read has to find what the earlier entry has stored.
     */
    private void storeInOrder(List<PartReader.Numbered> entries) {
        List<Entry> part = new ArrayList<>();
        Set<Key> keysToRead = new HashSet<>();
        for (PartReader.Numbered entry : entries) {
            byte[] key = entry.request().key();
            // mayBeCart comes first, because its first call also fetches the cluster's time, which
            // store() needs.
            boolean isRead = sender.mayBeCart(key) || onlyMissing;
            if (isRead && !keysToRead.add(Key.of(key))) {
                store(part);
                part = new ArrayList<>();
                keysToRead = new HashSet<>(Set.of(Key.of(key)));
            }
            part.add(new Entry(entry.request(), entry.line(), isRead));
        }
        if (!part.isEmpty()) {
            store(part);
        }
    }

    private void store(List<Entry> part) {
        // Uses the earlier of the local time and the cluster's time, because either may be ahead.
        // If both are behind, the nodes themselves skip the values that have expired.
        long nowMillis = Math.min(client.runtime().wallMillis(), client.nowMillis());
        for (Entry entry : part) {
            entry.request = entry.request.aliveAt(nowMillis);
            entry.fate = entry.request.values().isEmpty() ? Fate.EXPIRED : Fate.NOT_STORED;
        }
        readFirst(part);
        refuseValuesThatWouldBeLost(part);
        write(part);
        checkThatAllValuesAreKept(part);
        int done = 0;
        while (done < part.size() && part.get(done).failure == null) {
            done++;
        }
        count(part.subList(0, done));
        if (done < part.size()) {
            throw stopped(part.subList(done, part.size()));
        }
        progress.accept(counts);
    }

    /** Returns the entries that match, up to the first one that has failed. */
    private static List<Entry> select(List<Entry> part, Predicate<Entry> wanted) {
        return part.stream().takeWhile(entry -> entry.failure == null).filter(wanted).toList();
    }

    private void read(List<Entry> entries, BiConsumer<Entry, LineResult> onSuccess) {
        if (entries.isEmpty()) {
            return;
        }
        List<LineResult> results =
                sender.send(
                        entries.stream().map(entry -> KeyLine.get(entry.request.key())).toList());
        for (int i = 0; i < entries.size(); i++) {
            if (!results.get(i).succeeded()) {
                entries.get(i).failure = results.get(i).failure();
                return;
            }
            onSuccess.accept(entries.get(i), results.get(i));
        }
    }

    private void readFirst(List<Entry> part) {
        read(
                select(part, entry -> entry.isRead && entry.fate == Fate.NOT_STORED),
                (entry, present) -> {
                    entry.request = entry.request.replacing(present.context());
                    if (onlyMissing && present.outcome() == RequestOutcome.FOUND) {
                        entry.fate = Fate.ALREADY_THERE;
                    }
                });
    }

    private void write(List<Entry> part) {
        List<Entry> entries = select(part, entry -> entry.fate == Fate.NOT_STORED);
        if (entries.isEmpty()) {
            return;
        }
        List<LineResult> results =
                sender.send(
                        entries.stream()
                                .flatMap(entry -> entry.request.requests().stream())
                                .toList());
        int next = 0;
        for (Entry entry : entries) {
            int values = entry.request.values().size();
            decide(entry, results.subList(next, next + values));
            next += values;
        }
    }

    private static void decide(Entry entry, List<LineResult> ofValues) {
        boolean anyStored = false;
        boolean allSucceeded = true;
        boolean mayTakeEffect = false;
        for (LineResult result : ofValues) {
            anyStored |= result.outcome() == RequestOutcome.WRITTEN;
            allSucceeded &= result.succeeded();
            mayTakeEffect |= result.mayTakeEffect();
            entry.failure = entry.failure == null ? result.failure() : entry.failure;
        }
        if (allSucceeded) {
            entry.fate = anyStored ? Fate.STORED : Fate.EXPIRED;
        } else if (anyStored || mayTakeEffect) {
            entry.fate = Fate.UNKNOWN;
        }
    }

    /**
     * Marks an entry as failed if it has several values but its key is known not to be a cart,
     * because such a key would keep only one of the values.
     */
    private void refuseValuesThatWouldBeLost(List<Entry> part) {
        for (Entry entry : select(part, entry -> hasSeveralValues(entry, Fate.NOT_STORED))) {
            if (!sender.mayBeCart(entry.request.key())) {
                entry.failure = notACart(entry, "would keep only one");
            }
        }
    }

    /**
     * Checks, after the write, that each key with several values has kept all of them. This is
     * needed if the server has not said which prefixes are those of carts. A cart is recognised by
     * the context in the answer to a read.
     */
    private void checkThatAllValuesAreKept(List<Entry> part) {
        read(
                select(part, entry -> hasSeveralValues(entry, Fate.STORED)),
                (entry, stored) -> {
                    if (stored.context().isEmpty()) {
                        entry.failure = notACart(entry, "keeps only the last");
                    }
                });
    }

    private static boolean hasSeveralValues(Entry entry, Fate fate) {
        return entry.fate == fate && entry.request.values().size() > 1;
    }

    private static ClientException notACart(Entry entry, String effect) {
        return new ClientException(
                ClientException.Kind.INVALID,
                "this cluster %s of the key's %d values; to keep all, add a prefix of the key to siblings in nodes.json"
                        .formatted(effect, entry.request.values().size()));
    }

    private void count(List<Entry> entries) {
        for (Entry entry : entries) {
            if (entry.fate != Fate.EXPIRED && !repeated.add(entry.request.key(), entry.line)) {
                entry.fate = Fate.REPEATED;
            }
        }
        counts =
                new Counts(
                        counts.stored + number(entries, Fate.STORED),
                        counts.expired + number(entries, Fate.EXPIRED),
                        counts.alreadyThere + number(entries, Fate.ALREADY_THERE),
                        repeated.count());
    }

    private static long number(List<Entry> entries, Fate fate) {
        return entries.stream().filter(entry -> entry.fate == fate).count();
    }

    // ---- the message of a failure

    /** Returns the exception for the first of these entries, which has failed. */
    private ClientException stopped(List<Entry> rest) {
        Entry failed = rest.getFirst();
        ClientException cause = Objects.requireNonNull(failed.failure);
        return new ClientException(
                cause.kind(),
                "stopped at line %d: %s %s"
                        .formatted(
                                failed.line,
                                cause.sentence(),
                                whatIsStored(failed, rest.subList(1, rest.size()))));
    }

    private String whatIsStored(@Nullable Entry failed, List<Entry> later) {
        StringBuilder text = new StringBuilder("That is entry " + (counts.total() + 1));
        if (failed != null) {
            String key = ValueTextDecoder.truncate(Key.of(failed.request.key()).toString(), 100);
            text.append(", with the key ").append(key);
            text.append(failed.fate == Fate.UNKNOWN ? ", which may still be stored" : "");
        }
        long skipped = counts.total() - counts.stored;
        text.append(". Stored before it: ").append(counts.stored);
        text.append(skipped == 0 ? "" : ", skipped: " + skipped);
        text.append(". Stored after it: ").append(number(later, Fate.STORED));
        long unknown = number(later, Fate.UNKNOWN);
        return text.append(unknown == 0 ? "." : ", and perhaps " + unknown + " more.").toString();
    }
}
