package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.bulk.KeyDeletion;
import dev.minidynamo.client.bulk.KeyLister;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.KeyCount;
import dev.minidynamo.dashboard.keys.KeyListing;
import dev.minidynamo.dashboard.keys.KeyLocks;
import dev.minidynamo.dashboard.keys.KeyPart;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.KeysService;
import dev.minidynamo.store.storage.index.KeyFolderPage;

import org.springframework.stereotype.Service;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;

/**
 * Deletes a folder of the page Keys, that is, all keys with a given prefix. It uses the same code
 * as the command line.
 */
@Service
public class FolderDeletion {

    private final KeysService keys;
    private final KeyJobs jobs;
    private final KeyLocks locks;

    FolderDeletion(KeysService keys, KeyJobs jobs, KeyLocks locks) {
        this.keys = keys;
        this.jobs = jobs;
        this.locks = locks;
    }

    /**
     * Returns the count to show when the user is asked to confirm the deletion. It is the total of
     * the list or, if the list has none, a new count. Throws a {@code KeysException} if the keys
     * cannot be counted.
     */
    public KeyCount count(EncodedKey prefix, KeyListing listing) {
        if (listing.total() != null) {
            return listing.total();
        }
        try {
            KeyDeletion.Count count =
                    new KeyDeletion(keys.patientClient(), KeyQuery.NONE)
                            .count(prefix.bytes(), _ -> {});
            return new KeyCount(
                    new KeyFolderPage.Tally(count.keys(), 0, 0, count.newestMillis()),
                    true,
                    Map.of());
        } catch (ClientException failure) {
            throw keys.explain(failure);
        }
    }

    /**
     * Returns the members that an export or a deletion would not hear now. The result is empty if
     * the keys cannot be listed at all, because a deletion then fails too.
     */
    public List<String> unheard(EncodedKey prefix) {
        KeyClient client = keys.client();
        try {
            new KeyLister(client, KeyQuery.NONE.complete()).forEachPage(prefix.bytes(), 1, _ -> {});
            return client.gaps().members();
        } catch (ClientException noList) {
            return List.of();
        }
    }

    /**
     * Starts to delete the keys that were counted; throws a {@code KeysException} if it cannot.
     *
     * @param unheard the members without which the user has agreed to delete. If any other member
     *     cannot be heard, the deletion stops
     */
    public KeyJob start(
            String id, KeysAddress address, KeyDeletion.Count counted, List<String> unheard) {
        EncodedKey prefix = address.prefix();
        EncodedKey parent =
                KeysAddress.ofBytes(
                        KeyPart.parentOf(new String(prefix.bytes(), StandardCharsets.ISO_8859_1)));
        return jobs.start(
                id,
                "Delete " + prefix.visible(),
                address.list(parent),
                job -> () -> run(job, prefix, counted, unheard));
    }

    private KeyJob.Result run(
            KeyJob job, EncodedKey prefix, KeyDeletion.Count counted, List<String> unheard) {
        KeyClient client = keys.patientClient();
        try {
            return locks.withFolder(prefix, () -> delete(client, job, prefix, counted, unheard))
                    .withWarningsOf(client);
        } catch (KeysException refused) {
            return new KeyJob.Result(false, refused.sentence());
        }
    }

    private KeyJob.Result delete(
            KeyClient client,
            KeyJob job,
            EncodedKey prefix,
            KeyDeletion.Count counted,
            List<String> unheard) {
        job.report("No key deleted so far.", 0, counted.keys());
        try {
            KeyDeletion.Result result =
                    new KeyDeletion(client, KeyQuery.NONE)
                            .delete(
                                    prefix.bytes(),
                                    entry -> {
                                        requireHeard(client, unheard, job);
                                        return counted.selection().test(entry);
                                    },
                                    deleted -> {
                                        job.report(
                                                DisplayFormat.count(deleted, "key")
                                                        + " deleted so far.",
                                                deleted,
                                                counted.keys());
                                        if (job.stopping() && deleted < counted.keys()) {
                                            throw new CancellationException();
                                        }
                                    });
            String kept =
                    result.kept() == 0
                            ? ""
                            : " Kept "
                                    + DisplayFormat.count(result.kept(), "key")
                                    + " that had a newer write than those counted.";
            return new KeyJob.Result(
                    true, "Deleted " + DisplayFormat.count(result.deleted(), "key") + "." + kept);
        } catch (CancellationException stopped) {
            return new KeyJob.Result(false, "The deletion was stopped. " + job.progress());
        } catch (ClientException failure) {
            return new KeyJob.Result(false, keys.explain(failure).sentence());
        }
    }

    /** Stops the deletion if a list has missed a member about which the user was not asked. */
    private static void requireHeard(KeyClient client, List<String> unheard, KeyJob job) {
        List<String> missed = client.gaps().members();
        if (!unheard.containsAll(missed)) {
            throw new KeysException(
                    "The deletion was stopped, because %s could not be heard. To go on, delete the folder again. %s"
                            .formatted(DisplayFormat.list(missed), job.progress())
                            .strip());
        }
    }
}
