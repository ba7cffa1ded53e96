package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.dashboard.control.Notice;
import dev.minidynamo.dashboard.keys.KeyListService;
import dev.minidynamo.dashboard.keys.KeyLocks;
import dev.minidynamo.dashboard.keys.KeyPart;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Done;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Outdated;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Refusal;
import dev.minidynamo.dashboard.keys.editor.KeyChangeService;
import dev.minidynamo.dashboard.keys.editor.KeyEditorService;
import dev.minidynamo.dashboard.keys.editor.StoredKey;
import dev.minidynamo.dashboard.keys.editor.ValueForm;
import dev.minidynamo.dashboard.keys.jobs.FolderDeletion;
import dev.minidynamo.dashboard.keys.jobs.KeyJob;
import dev.minidynamo.dashboard.keys.jobs.KeyJobs;
import dev.minidynamo.dashboard.keys.jobs.Uploads;
import dev.minidynamo.dashboard.keys.jobs.Uploads.Upload;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.store.model.Key;

import jakarta.servlet.http.Part;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.servlet.ModelAndView;

import java.io.IOException;

/**
 * Serves the page Keys and its forms. A change that succeeds redirects to the page; one that is
 * refused shows the form again as it was sent.
 */
@Controller
class KeysPageController {

    private final KeyEditorService editor;
    private final KeyChangeService changes;
    private final KeyLocks locks;
    private final KeyListService lists;
    private final FolderDeletion folders;
    private final Uploads uploads;
    private final KeyJobs jobs;
    private final KeysViews views;
    private final KeysPageFrame frame;

    KeysPageController(
            KeyEditorService editor,
            KeyChangeService changes,
            KeyLocks locks,
            KeyListService lists,
            FolderDeletion folders,
            Uploads uploads,
            KeyJobs jobs,
            KeysViews views,
            KeysPageFrame frame) {
        this.editor = editor;
        this.changes = changes;
        this.locks = locks;
        this.lists = lists;
        this.folders = folders;
        this.uploads = uploads;
        this.jobs = jobs;
        this.views = views;
        this.frame = frame;
    }

    @GetMapping("/keys")
    ModelAndView show() {
        jobs.dismissSeen();
        KeysAddress address;
        try {
            address = frame.address();
        } catch (IllegalArgumentException tooLong) {
            return page(KeysAddress.ALL_KEYS, null)
                    .addObject("notice", new Notice(false, String.valueOf(tooLong.getMessage())));
        }
        EncodedKey key = address.key();
        if (key == null) {
            return page(address, null).addObject("form", ValueForm.ofNewKey(address.typedPrefix()));
        }
        try {
            StoredKey stored = editor.read(key);
            return page(address, stored).addObject("form", ValueForm.of(stored, address.version()));
        } catch (KeysException e) {
            return page(address, null).addObject("notice", new Notice(false, e.sentence()));
        }
    }

    /** Hides the result of an import or a deletion, for all visitors. */
    @PostMapping("/keys/dismiss")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void dismiss(@RequestParam("job") String id) {
        KeyJob job = jobs.find(id);
        if (job != null) {
            job.dismiss();
        }
    }

    @PostMapping(path = "/keys/dismiss", produces = MediaType.TEXT_HTML_VALUE)
    ModelAndView dismissByForm(@RequestParam("job") String id) {
        dismiss(id);
        return KeysPageFrame.redirect("../" + frame.address());
    }

    /**
     * Saves or deletes a key. With {@code fromFile}, the editor has shown a file instead of its
     * text, so the file is the value. If an earlier submission of this form was refused, {@code
     * keptFile} is the id of the file that was uploaded with it.
     */
    @PostMapping("/keys")
    ModelAndView change(
            ValueForm form,
            @RequestParam(defaultValue = "false") boolean fromFile,
            @RequestParam(required = false) @Nullable Part file,
            @RequestParam(defaultValue = "") String keptFile,
            @RequestParam(required = false) @Nullable String anyway)
            throws IOException {
        KeysAddress address = frame.address();
        Body upload = fromFile ? KeysPageFrame.chosen(file) : null;
        Upload kept = null;
        ModelAndView result;
        try {
            if (fromFile && upload == null) {
                if (keptFile.isEmpty()) {
                    throw new KeysException("Choose a file. Nothing was saved.");
                }
                kept = uploads.get(keptFile);
                upload = kept.body();
            }
            Body body = upload;
            EncodedKey key = address.key() == null ? newKey(form.name()) : address.key();
            Attempt attempt =
                    locks.withKey(key, () -> attempt(address, key, form, body, anyway != null));
            result = showOutcome(address, form, attempt);
        } catch (KeysException e) {
            result = refused(address, null, failure(e, form));
        }
        if (result.getModel().containsKey("refusal")
                && kept == null
                && file != null
                && upload != null) {
            try {
                kept = uploads.add(file.getSubmittedFileName(), upload);
            } catch (KeysException e) {
                result.addObject(
                        "notice", new Notice(false, e.sentence() + " Choose the file again."));
            }
        }
        return result.addObject("fromFile", fromFile).addObject("keptFile", kept);
    }

    private static EncodedKey newKey(String name) {
        try {
            return EncodedKey.of(Key.utf8(name));
        } catch (IllegalArgumentException e) {
            throw new KeysException("A key has 1 to 1,024 bytes.");
        }
    }

    /** What a change has read of its key, and how the change has ended. */
    private record Attempt(StoredKey stored, ChangeOutcome outcome) {}

    /** Reads the key, and then saves or deletes it. The caller holds the key's lock. */
    private Attempt attempt(
            KeysAddress address,
            EncodedKey key,
            ValueForm form,
            @Nullable Body upload,
            boolean anyway) {
        StoredKey stored = editor.readFor(form, key);
        try {
            return new Attempt(
                    stored,
                    address.view() == KeysAddress.View.DELETE
                            ? changes.delete(stored, form)
                            : changes.save(stored, address.version(), form, upload, anyway));
        } catch (KeysException e) {
            return new Attempt(stored, failure(e, form));
        }
    }

    private static Refusal failure(KeysException cause, ValueForm form) {
        return new Refusal(Refusal.Kind.FAILED, cause.sentence(), form);
    }

    private ModelAndView showOutcome(KeysAddress address, ValueForm form, Attempt attempt) {
        return address.view() == KeysAddress.View.DELETE
                ? showDeletion(address, attempt.stored(), form, attempt.outcome())
                : showSave(address, attempt.stored(), form, attempt.outcome());
    }

    private ModelAndView showSave(
            KeysAddress address, StoredKey stored, ValueForm form, ChangeOutcome outcome) {
        KeysAddress opened = address.open(stored.key());
        return switch (outcome) {
            case Done done -> {
                if (form.isConditional()) {
                    frame.keepCondition();
                }
                yield frame.done(opened.toString(), true, done.text());
            }
            case Outdated outdated -> showCurrent(opened, stored.key(), form, outdated);
            // A conflict shows the stored value, so the key is opened even if the form was for a
            // new key.
            case Refusal refusal ->
                    refused(
                            refusal.kind() == Refusal.Kind.CONFLICT ? opened : address,
                            stored,
                            refusal);
        };
    }

    private ModelAndView showDeletion(
            KeysAddress address, StoredKey stored, ValueForm form, ChangeOutcome outcome) {
        return switch (outcome) {
            case Done done -> frame.done(address.closed().toString(), true, done.text());
            case Outdated outdated -> showCurrent(address, stored.key(), form, outdated);
            case Refusal refusal -> refused(address, stored, refusal);
        };
    }

    /**
     * Shows the current value after a conditional write has failed. If the user sends the form
     * again, its condition expects this value.
     */
    private ModelAndView showCurrent(
            KeysAddress address, EncodedKey key, ValueForm form, Outdated outdated) {
        StoredKey current = editor.readFor(form, key);
        return refused(
                address,
                current,
                new Refusal(
                        Refusal.Kind.CONFLICT, outdated.text(), form.havingSeen(current, null)));
    }

    private ModelAndView refused(KeysAddress address, @Nullable StoredKey stored, Refusal refusal) {
        ModelAndView page = page(address, address.key() == null ? null : stored);
        page.setStatus(
                refusal.kind() == Refusal.Kind.CONFLICT
                        ? HttpStatus.CONFLICT
                        : HttpStatus.UNPROCESSABLE_CONTENT);
        return page.addObject("form", refusal.form()).addObject("refusal", refusal);
    }

    private ModelAndView page(KeysAddress address, @Nullable StoredKey stored) {
        Moment moment = frame.moment();
        KeyListView list = count(address, moment);
        if (list.listing() != null && address.hasKeyOnLaterPage(list.listing())) {
            list = count(address.atKey(), moment);
        }
        EncodedKey key = address.key();
        String seen = stored == null ? null : stored.versions();
        KeyCopiesView copies = key == null ? null : views.copies(key, seen, moment);
        ModelAndView page =
                frame.view("keys", moment)
                        .addObject("address", list.address())
                        .addObject("list", list)
                        .addObject("keyParts", key == null ? null : KeyPart.of(key))
                        .addObject("stored", stored)
                        .addObject("copies", copies);
        if (key != null && copies != null) {
            page.addObject("news", copies.news(list.address().open(key)));
        }
        if (address.view() == KeysAddress.View.DELETE_FOLDER && list.listing() != null) {
            try {
                page.addObject("toDelete", folders.count(address.prefix(), list.listing()))
                        .addObject("unheard", folders.unheard(address.prefix()));
            } catch (KeysException e) {
                page.addObject("notice", new Notice(false, e.sentence()));
            }
        }
        return page;
    }

    private KeyListView count(KeysAddress address, Moment moment) {
        return views.list(address, () -> lists.count(address, moment.snapshot()), moment);
    }

    @ExceptionHandler
    ProblemDetail refuse(IllegalArgumentException invalid) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, invalid.getMessage());
    }
}
