package dev.minidynamo.client.bulk;

import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** Deletes the keys that begin with a prefix, for the commands and the dashboard. */
public final class KeyDeletion {

    /**
     * The number of keys with the prefix, which a user is shown before confirming their deletion.
     *
     * @param newestMillis the time at which the newest of them was written
     */
    public record Count(long keys, long newestMillis) {

        /** Selects these keys, but none that was written after they were counted. */
        public Predicate<KeyPage.Entry> selection() {
            return entry -> entry.writtenAtMillis() <= newestMillis;
        }
    }

    /** How many keys were deleted, and how many were not selected. */
    public record Result(long deleted, long kept) {}

    private final KeyLister lister;
    private final BatchSender sender;
    private long deleted;
    private long perhapsDeleted;
    private long kept;

    public KeyDeletion(KeyClient client, KeyQuery query) {
        this.lister = new KeyLister(client, query.w(null).complete());
        this.sender = new BatchSender(client, query.complete());
    }

    /** Counts the keys, and passes each page of them to {@code pages}. */
    public Count count(byte[] prefix, Consumer<List<KeyPage.Entry>> pages) {
        LongSummaryStatistics written = new LongSummaryStatistics();
        lister.forEachPage(
                prefix,
                page -> {
                    page.forEach(entry -> written.accept(entry.writtenAtMillis()));
                    pages.accept(page);
                });
        return new Count(written.getCount(), Math.max(0, written.getMax()));
    }

    /**
     * Deletes the selected keys; {@code progress} gets the number so far. If that fails, the
     * message of the {@link ClientException} says how many are deleted.
     */
    public Result delete(byte[] prefix, Predicate<KeyPage.Entry> selected, LongConsumer progress) {
        try {
            lister.forEachPage(
                    prefix,
                    page -> {
                        List<byte[]> keys =
                                page.stream()
                                        .filter(selected)
                                        .map(KeyPage.Entry::keyBytes)
                                        .toList();
                        kept += page.size() - keys.size();
                        delete(keys);
                        progress.accept(deleted);
                    });
        } catch (ClientException failure) {
            throw new ClientException(
                    failure.kind(),
                    failure.sentence()
                            + " Keys deleted so far: "
                            + deleted
                            + (perhapsDeleted == 0
                                    ? ""
                                    : ", and perhaps " + perhapsDeleted + " more"));
        }
        return new Result(deleted, kept);
    }

    /**
     * Deletes keys. Keys that may be carts are read first, because the delete of a cart needs the
     * context of a read.
     */
    private void delete(List<byte[]> keys) {
        List<KeyLine> deletes = new ArrayList<>();
        List<KeyLine> reads = new ArrayList<>();
        for (byte[] key : keys) {
            if (sender.mayBeCart(key)) {
                reads.add(KeyLine.get(key));
            } else {
                deletes.add(KeyLine.delete(key));
            }
        }
        List<LineResult> found = sender.send(reads);
        requireSuccess(found);
        for (int i = 0; i < reads.size(); i++) {
            if (found.get(i).outcome() == RequestOutcome.FOUND) {
                deletes.add(KeyLine.delete(reads.get(i).key()).replacing(found.get(i).context()));
            }
        }
        List<LineResult> results = sender.send(deletes);
        deleted += results.stream().filter(LineResult::succeeded).count();
        perhapsDeleted = results.stream().filter(LineResult::mayTakeEffect).count();
        requireSuccess(results);
    }

    private static void requireSuccess(List<LineResult> results) {
        for (LineResult result : results) {
            if (!result.succeeded()) {
                throw Objects.requireNonNull(result.failure());
            }
        }
    }
}
