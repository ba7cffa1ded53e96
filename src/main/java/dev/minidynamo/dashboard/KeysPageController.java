package dev.minidynamo.dashboard;

import dev.minidynamo.client.EncodedKey;
import dev.minidynamo.client.JsonLineWriter;
import dev.minidynamo.client.KeyExport;
import dev.minidynamo.client.KeyLine;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.dashboard.ControlFormController.Notice;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.EditedValue;
import dev.minidynamo.dashboard.keys.KeyPart;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.KeysService;
import dev.minidynamo.dashboard.keys.StoredKey;
import dev.minidynamo.dashboard.keys.StoredValue;
import dev.minidynamo.dashboard.keys.ValueForm;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.RingGeometry;
import dev.minidynamo.server.config.Settings;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Controller;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.support.RequestContextUtils;
import org.springframework.web.servlet.view.RedirectView;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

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

    private final KeysService keys;
    private final ClusterPoller poller;
    private final EventStreamHub hub;
    private final Settings settings;

    /** Spring's proxy for the current request. */
    private final HttpServletRequest request;

    KeysPageController(
            KeysService keys,
            ClusterPoller poller,
            EventStreamHub hub,
            Settings settings,
            HttpServletRequest request) {
        this.keys = keys;
        this.poller = poller;
        this.hub = hub;
        this.settings = settings;
        this.request = request;
    }

    @GetMapping("/keys")
    ModelAndView show() {
        KeysAddress address;
        try {
            address = address();
        } catch (IllegalArgumentException tooLong) {
            return page(KeysAddress.ALL_KEYS, null)
                    .addObject("notice", new Notice(false, String.valueOf(tooLong.getMessage())));
        }
        EncodedKey key = address.key();
        if (key == null) {
            return page(address, null).addObject("form", ValueForm.ofNewKey(address.typedPrefix()));
        }
        try {
            StoredKey stored = keys.read(key);
            return page(address, stored).addObject("form", ValueForm.of(stored, address.version()));
        } catch (KeysException e) {
            return page(address, null).addObject("notice", new Notice(false, e.sentence()));
        }
    }

    /** In earlier releases, the list was a part of the live page. */
    @GetMapping(path = "/", params = "prefix")
    ModelAndView formerList() {
        return redirect(address().toString());
    }

    /** Returns the parts that the page's script keeps up to date. They need no listing. */
    @GetMapping("/keys/copies")
    ModelAndView copies(@RequestParam(required = false) @Nullable String seen) {
        return withCluster(new ModelAndView("parts/keys"), address().key(), seen);
    }

    @PostMapping("/keys")
    ModelAndView change(
            ValueForm form,
            @RequestParam(required = false) @Nullable MultipartFile file,
            @RequestParam(required = false) @Nullable String anyway)
            throws IOException {
        KeysAddress address = address();
        Body upload = upload(file);
        StoredKey stored = null;
        ModelAndView result;
        try {
            stored = keys.read(address.key() == null ? newKey(form.name()) : address.key());
            result =
                    address.view() == KeysAddress.View.DELETE
                            ? delete(address, stored, form)
                            : save(address, stored, form, upload, anyway != null);
        } catch (KeysException e) {
            result = refused(address, stored, form, Refusal.Kind.FAILED, e.sentence());
        }
        return result.addObject("fileLost", upload != null);
    }

    private static @Nullable Body upload(@Nullable MultipartFile file) throws IOException {
        if (file == null || !StringUtils.hasLength(file.getOriginalFilename())) {
            return null;
        }
        String type = file.getContentType();
        return new Body(type == null ? Cell.DEFAULT_CONTENT_TYPE : type, file.getBytes());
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
        if (!stored.versions().equals(form.seen())) {
            return conflict(opened, stored, form);
        }
        StoredValue base = stored.valueOrNewest(address.version());
        EditedValue value = EditedValue.of(form, base, upload, System.currentTimeMillis());
        if (base != null && stored.values().size() == 1 && value.isSameAs(base)) {
            return done(opened.toString(), true, "Nothing has changed, so nothing was written.");
        }
        String jsonProblem = anyway ? null : value.jsonProblem(base);
        if (jsonProblem != null) {
            return refused(address, stored, form, Refusal.Kind.INVALID_JSON, jsonProblem);
        }
        keys.write(stored, value);
        return done(opened.toString(), true, "Saved.");
    }

    private ModelAndView delete(KeysAddress address, StoredKey stored, ValueForm form) {
        String key = stored.key().visible();
        if (stored.values().isEmpty()) {
            return done(address.closed().toString(), true, key + " has no value any more.");
        }
        if (!stored.versions().equals(form.seen())) {
            return conflict(address, stored, form);
        }
        keys.delete(stored);
        return done(address.closed().toString(), true, "Deleted " + key + ".");
    }

    private ModelAndView conflict(KeysAddress address, StoredKey stored, ValueForm form) {
        String text;
        if (stored.values().isEmpty()) {
            text = "This key was deleted or has expired since you opened it.";
        } else if (form.seen().isEmpty()) {
            text = "This key already has a value.";
        } else {
            text = "This key was written since you opened it.";
        }
        return refused(
                address,
                stored,
                form.havingSeen(stored),
                Refusal.Kind.CONFLICT,
                text + " Nothing was changed.");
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
        EncodedKey key = address.key();
        ModelAndView page =
                new ModelAndView("keys")
                        .addObject("address", address)
                        .addObject("prefixParts", KeyPart.of(address.prefix()))
                        .addObject("keyParts", key == null ? null : KeyPart.of(key))
                        .addObject("stored", stored)
                        .addObject("readOnly", settings.readOnly());
        try {
            page.addObject("listing", keys.list(address.prefix(), address.cursor()));
        } catch (KeysException e) {
            page.addObject("listProblem", e.sentence());
        }
        return withCluster(page, key, stored == null ? null : stored.versions());
    }

    private ModelAndView withCluster(
            ModelAndView page, @Nullable EncodedKey key, @Nullable String seen) {
        ClusterSnapshot snapshot = poller.snapshot();
        return page.addObject("copies", key == null ? null : keys.copies(key, seen))
                .addObject("values", hub.values())
                .addObject("config", snapshot.config())
                .addObject("ring", RingGeometry.of(snapshot.shown(), snapshot.ring()))
                .addObject("words", new DisplayFormat())
                .addObject("now", System.currentTimeMillis());
    }

    /** Sends a value as a file. Its own type is left out, so that no browser shows or runs it. */
    @GetMapping("/keys/value")
    @Nullable ModelAndView download(HttpServletResponse response) throws IOException {
        KeysAddress address = address();
        EncodedKey key = address.key();
        if (key == null) {
            throw new IllegalArgumentException("The parameter key is missing.");
        }
        StoredValue value;
        try {
            value =
                    keys.read(key)
                            .value(address.version())
                            .orElseThrow(() ->
                                    new KeysException(
                                            "The value has changed since you opened it."));
        } catch (KeysException e) {
            return done("../" + address.open(key), false, e.sentence());
        }
        attach(response, KeyPart.of(key).getLast().label());
        response.setContentLength(value.bytes().length);
        response.getOutputStream().write(value.bytes());
        return null;
    }

    @GetMapping("/keys/export")
    @Nullable ModelAndView export(HttpServletRequest exportRequest, HttpServletResponse response)
            throws IOException {
        KeysAddress address = address();
        String prefix = address.prefix().visible().replaceAll("[^\\p{L}\\p{N}]+", " ").strip();
        attach(response, ("keys " + prefix).strip().replace(' ', '-') + ".jsonl");
        OutputStream file = response.getOutputStream();
        JsonLineWriter lines = JsonLineWriter.ofExport(file);
        try {
            keys.export(address.prefix(), line -> write(lines, line));
        } catch (UncheckedIOException cancelled) {
            // The browser no longer reads.
        } catch (KeysException e) {
            if (!response.isCommitted()) {
                response.resetBuffer();
                response.setHeader(HttpHeaders.CONTENT_DISPOSITION, null);
                return done("../" + address, false, "Nothing was exported. " + e.sentence());
            }
            file.write(KeyExport.BROKEN_OFF.getBytes(StandardCharsets.US_ASCII));
            file.flush();
            closeConnection(exportRequest);
        }
        return null;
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

    private KeysAddress address() {
        return KeysAddress.parse(request.getQueryString());
    }

    private ModelAndView done(String target, boolean good, String text) {
        RequestContextUtils.getOutputFlashMap(request).put("notice", new Notice(good, text));
        return redirect(target);
    }

    private static ModelAndView redirect(String target) {
        RedirectView view = new RedirectView(target);
        view.setExposeModelAttributes(false);
        view.setStatusCode(HttpStatus.SEE_OTHER); // this also keeps the address relative
        return new ModelAndView(view);
    }
}
