package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.JsonLineWriter;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.client.bulk.KeyExport;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.control.Notice;
import dev.minidynamo.dashboard.keys.KeyListService;
import dev.minidynamo.dashboard.keys.KeyPart;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.KeysService;
import dev.minidynamo.dashboard.keys.editor.EditedValue;
import dev.minidynamo.dashboard.keys.editor.KeyEditorService;
import dev.minidynamo.dashboard.keys.editor.StoredKey;
import dev.minidynamo.dashboard.keys.editor.StoredValue;
import dev.minidynamo.dashboard.keys.editor.TextMapping;
import dev.minidynamo.dashboard.keys.editor.UnreadWrite;
import dev.minidynamo.dashboard.keys.editor.ValueForm;
import dev.minidynamo.dashboard.keys.jobs.FolderDeletion;
import dev.minidynamo.dashboard.keys.jobs.KeyJob;
import dev.minidynamo.dashboard.keys.jobs.KeyJobs;
import dev.minidynamo.dashboard.keys.jobs.Uploads;
import dev.minidynamo.dashboard.keys.jobs.Uploads.Upload;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.store.model.Key;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.Part;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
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
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;

/**
 * Serves the page Keys, its forms and its downloads. A change that succeeds redirects to the page;
 * one that is refused shows the form again as it was sent.
 */
@Controller
class KeysPageController {

    /** Why a form is shown again. */
    public record Refusal(Kind kind, String text) {

        public enum Kind {
            /** Another client has written the key. The same form may then overwrite it. */
            CONFLICT,
            /** The user may save it anyway. */
            INVALID_JSON,
            FAILED
        }
    }

    /** Keeps the name of an export within the 255 bytes that file systems allow. */
    private static final int MAX_NAME_CHARACTERS = 50;

    private final KeysService keys;
    private final KeyEditorService editor;
    private final KeyListService lists;
    private final FolderDeletion folders;
    private final Uploads uploads;
    private final KeyJobs jobs;
    private final KeysViews views;
    private final KeysPageFrame frame;

    KeysPageController(
            KeysService keys,
            KeyEditorService editor,
            KeyListService lists,
            FolderDeletion folders,
            Uploads uploads,
            KeyJobs jobs,
            KeysViews views,
            KeysPageFrame frame) {
        this.keys = keys;
        this.editor = editor;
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

    /** In earlier releases, the list was a part of the live page. */
    @GetMapping(path = "/", params = "prefix")
    ModelAndView formerList() {
        return KeysPageFrame.redirect(frame.address().toString());
    }

    /** Returns the list, with a count that all visitors share. */
    @GetMapping("/keys/list")
    ModelAndView list() {
        Moment moment = frame.moment();
        KeysAddress address = frame.address();
        KeyListView list =
                views.list(address, () -> lists.sharedCount(address, moment.snapshot()), moment);
        return frame.view("parts/key-list :: key-list", moment).addObject("list", list);
    }

    /** Renders the replicas of the selected key. */
    @GetMapping("/keys/copies")
    ModelAndView copies(@RequestParam(required = false) @Nullable String seen) {
        Moment moment = frame.moment();
        return frame.view("parts/keys", moment)
                .addObject("copies", copiesOf(frame.address().key(), seen, moment));
    }

    /** Takes the result of an import or a deletion off the list, for all visitors. */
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

    /** {@code keptFile} is the id of the file that came with this form when it was refused. */
    @PostMapping("/keys")
    ModelAndView change(
            ValueForm form,
            @RequestParam(required = false) @Nullable Part file,
            @RequestParam(defaultValue = "") String keptFile,
            @RequestParam(required = false) @Nullable String anyway)
            throws IOException {
        KeysAddress address = frame.address();
        Body upload = KeysPageFrame.chosen(file);
        Upload kept = null;
        StoredKey stored = null;
        ModelAndView result;
        try {
            if (upload == null && !keptFile.isEmpty()) {
                kept = uploads.get(keptFile);
                upload = kept.body();
            }
            stored = editor.read(address.key() == null ? newKey(form.name()) : address.key());
            result =
                    address.view() == KeysAddress.View.DELETE
                            ? delete(address, stored, form)
                            : save(address, stored, form, upload, anyway != null);
        } catch (KeysException e) {
            result = refused(address, stored, form, Refusal.Kind.FAILED, e.sentence());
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
        return result.addObject("keptFile", kept);
    }

    private static EncodedKey newKey(String name) {
        try {
            return EncodedKey.of(Key.utf8(name));
        } catch (IllegalArgumentException e) {
            throw new KeysException("A key has 1 to 1,024 bytes.");
        }
    }

    private ModelAndView save(
            KeysAddress address,
            StoredKey stored,
            ValueForm form,
            @Nullable Body upload,
            boolean anyway) {
        KeysAddress opened = address.open(stored.key());
        StoredValue base = stored.valueOrNewest(address.version());
        boolean changed = !stored.versions().equals(form.seen());
        boolean hasNoValue = upload == null && form.value() == null;
        if (changed && hasNoValue && stored.values().size() != 1) {
            return conflict(opened, stored, form, null);
        }
        if (hasNoValue && stored.values().size() > 1 && stored.value(address.version()).isEmpty()) {
            throw new KeysException("Choose the value to keep, or upload a file.");
        }
        EditedValue value = EditedValue.of(form, base, upload, System.currentTimeMillis());
        if (base != null && stored.values().size() == 1) {
            if (changed && value.isRepetitionOf(base)) {
                return frame.done(opened.toString(), true, "Saved.");
            }
            if (value.isSameAs(base)) {
                return frame.done(
                        opened.toString(), true, "Nothing has changed, so nothing was written.");
            }
        }
        UnreadWrite elsewhere = editor.unreadWrite(stored);
        if (hasNews(stored, elsewhere, form)) {
            return conflict(opened, stored, form, elsewhere);
        }
        String jsonProblem = anyway ? null : value.jsonProblem(base);
        if (jsonProblem != null) {
            boolean indented =
                    upload == null && form.textMapping().json() != TextMapping.Json.AS_IT_IS;
            return refused(
                    address,
                    stored,
                    form,
                    Refusal.Kind.INVALID_JSON,
                    jsonProblem
                            + " Nothing was saved."
                            + (indented
                                    ? " If you save it anyway, it keeps its indentation."
                                    : ""));
        }
        editor.write(stored, value);
        return frame.done(opened.toString(), true, "Saved.");
    }

    private ModelAndView delete(KeysAddress address, StoredKey stored, ValueForm form) {
        String key = stored.key().visible();
        UnreadWrite elsewhere = editor.unreadWrite(stored);
        if (stored.values().isEmpty() && elsewhere == null) {
            return frame.done(address.closed().toString(), true, key + " had no value any more.");
        }
        if (hasNews(stored, elsewhere, form)) {
            return conflict(address, stored, form, elsewhere);
        }
        editor.delete(stored);
        return frame.done(address.closed().toString(), true, "Deleted " + key + ".");
    }

    /** Whether a change would replace a write about which the user has not been told. */
    private static boolean hasNews(
            StoredKey stored, @Nullable UnreadWrite elsewhere, ValueForm form) {
        return !stored.versions().equals(form.seen())
                || (elsewhere != null && !elsewhere.version().equals(form.seenElsewhere()));
    }

    private ModelAndView conflict(
            KeysAddress address,
            StoredKey stored,
            ValueForm form,
            @Nullable UnreadWrite elsewhere) {
        String text;
        if (stored.versions().equals(form.seen())) {
            text = "";
        } else if (stored.values().isEmpty()) {
            text = "This key was deleted or has expired since you opened it. ";
        } else if (form.seen().isEmpty()) {
            text = "This key already had a value. ";
        } else {
            text = "This key was written since you opened it. ";
        }
        text += elsewhere == null ? "" : elsewhere.sentence() + " ";
        return refused(
                address,
                stored,
                form.havingSeen(stored, elsewhere),
                Refusal.Kind.CONFLICT,
                text + "Nothing was changed.");
    }

    private ModelAndView refused(
            KeysAddress address,
            @Nullable StoredKey stored,
            ValueForm form,
            Refusal.Kind kind,
            String text) {
        ModelAndView page = page(address, address.key() == null ? null : stored);
        page.setStatus(
                kind == Refusal.Kind.CONFLICT
                        ? HttpStatus.CONFLICT
                        : HttpStatus.UNPROCESSABLE_CONTENT);
        return page.addObject("form", form).addObject("refusal", new Refusal(kind, text));
    }

    private ModelAndView page(KeysAddress address, @Nullable StoredKey stored) {
        Moment moment = frame.moment();
        KeyListView list = count(address, moment);
        if (list.listing() != null && address.hasKeyOnLaterPage(list.listing())) {
            list = count(address.atKey(), moment);
        }
        EncodedKey key = address.key();
        String seen = stored == null ? null : stored.versions();
        ModelAndView page =
                frame.view("keys", moment)
                        .addObject("address", list.address())
                        .addObject("list", list)
                        .addObject("keyParts", key == null ? null : KeyPart.of(key))
                        .addObject("stored", stored)
                        .addObject("copies", copiesOf(key, seen, moment));
        if (address.view() == KeysAddress.View.DELETE_FOLDER && list.listing() != null) {
            try {
                page.addObject("toDelete", folders.count(address.prefix(), list.listing()));
            } catch (KeysException e) {
                page.addObject("notice", new Notice(false, e.sentence()));
            }
        }
        return page;
    }

    private KeyListView count(KeysAddress address, Moment moment) {
        return views.list(address, () -> lists.count(address, moment.snapshot()), moment);
    }

    private @Nullable KeyCopiesView copiesOf(
            @Nullable EncodedKey key, @Nullable String seen, Moment moment) {
        return key == null ? null : views.copies(key, seen, moment);
    }

    /** Sends a value as a file. Its own type is left out, so that no browser shows or runs it. */
    @GetMapping("/keys/value")
    @Nullable ModelAndView download(HttpServletResponse response) throws IOException {
        KeysAddress address = frame.address();
        EncodedKey key = address.key();
        if (key == null) {
            throw new IllegalArgumentException("The parameter key is missing.");
        }
        StoredValue value;
        try {
            value =
                    editor.read(key)
                            .value(address.version())
                            .orElseThrow(() ->
                                    new KeysException(
                                            "The value has changed since you opened it."));
        } catch (KeysException e) {
            return frame.done("../" + address.open(key), false, e.sentence());
        }
        attach(response, fileName(key));
        response.setContentLength(value.bytes().length);
        response.getOutputStream().write(value.bytes());
        return null;
    }

    @GetMapping("/keys/export")
    @Nullable ModelAndView export(HttpServletRequest exportRequest, HttpServletResponse response)
            throws IOException {
        KeysAddress address = frame.address();
        String prefix = DisplayFormat.shortened(address.prefix().visible(), MAX_NAME_CHARACTERS);
        String name = "keys " + prefix + " " + LocalDate.now(ZoneId.systemDefault());
        KeyClient client = keys.patientClient();
        attach(response, exportName(name, client));
        OutputStream file = response.getOutputStream();
        JsonLineWriter lines = JsonLineWriter.ofExport(file);
        try {
            keys.export(
                    client,
                    address.prefix(),
                    line -> {
                        if (!response.isCommitted()) {
                            attach(response, exportName(name, client));
                        }
                        write(lines, line);
                    });
        } catch (UncheckedIOException cancelled) {
            // The browser no longer reads.
        } catch (KeysException e) {
            if (!response.isCommitted()) {
                response.resetBuffer();
                response.setHeader(HttpHeaders.CONTENT_DISPOSITION, null);
                return frame.done("../" + address, false, "Nothing was exported. " + e.sentence());
            }
            file.write(KeyExport.BROKEN_OFF.getBytes(StandardCharsets.US_ASCII));
            file.flush();
            closeConnection(exportRequest);
        }
        return null;
    }

    /** A download has no other place than its name for the members whose writes may be missing. */
    private static String exportName(String name, KeyClient client) {
        List<String> unheard = client.gaps().members();
        String whole = unheard.isEmpty() ? name : name + " without " + String.join(" ", unheard);
        return whole.replaceAll("[^\\p{L}\\p{N}]+", "-") + ".jsonl";
    }

    /** Leaves the answer without its end, so that the browser reports the download as failed. */
    private static void closeConnection(HttpServletRequest exportRequest) {
        ServletContextRequest.getServletContextRequest(exportRequest)
                .getConnectionMetaData()
                .getConnection()
                .getEndPoint()
                .close();
    }

    private static void write(JsonLineWriter file, KeyLine line) {
        try {
            file.write(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what follows the key's last slash. The browser replaces what its system forbids. */
    private static String fileName(EncodedKey key) {
        String name = new String(key.bytes(), StandardCharsets.UTF_8).replaceAll("/+$", "");
        name = name.substring(name.lastIndexOf('/') + 1).replaceAll("\\p{Cntrl}", "_");
        return name.isBlank() ? "value" : DisplayFormat.shortened(name, 120);
    }

    private static void attach(HttpServletResponse response, String fileName) {
        response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment()
                        .filename(fileName, StandardCharsets.UTF_8)
                        .build()
                        .toString());
    }

    @ExceptionHandler
    ProblemDetail refuse(IllegalArgumentException invalid) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, invalid.getMessage());
    }
}
