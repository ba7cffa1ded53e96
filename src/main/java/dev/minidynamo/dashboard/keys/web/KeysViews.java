package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.keys.KeyListCache.Count;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.editor.KeyEditorService;
import dev.minidynamo.dashboard.keys.jobs.KeyJob;
import dev.minidynamo.dashboard.keys.jobs.KeyJobs;
import dev.minidynamo.dashboard.live.Moment;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import java.util.List;
import java.util.function.Supplier;

/**
 * Builds the parts of the page Keys that are updated live: the list, and the copies of the open
 * key.
 */
@Component
class KeysViews {

    private final KeyJobs jobs;
    private final KeyEditorService editor;

    KeysViews(KeyJobs jobs, KeyEditorService editor) {
        this.jobs = jobs;
        this.editor = editor;
    }

    KeyListView list(KeysAddress address, Supplier<Count> counter, Moment moment) {
        List<KeyJob> shown = jobs.shown();
        shown.forEach(KeyJob::markSeen);
        return KeyListView.of(
                address, counter, moment, shown.stream().map(KeyListView.Job::of).toList());
    }

    /** Returns the view of a key's copies. {@code seen} has the versions that the page shows. */
    KeyCopiesView copies(EncodedKey key, @Nullable String seen, Moment moment) {
        return KeyCopiesView.of(editor.copies(key, seen, moment.snapshot()), moment.cluster());
    }
}
