package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.JsonLineWriter;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.bulk.KeyExport;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.KeysService;
import dev.minidynamo.dashboard.keys.editor.KeyEditorService;
import dev.minidynamo.dashboard.keys.editor.StoredValue;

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
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.ModelAndView;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;

/** Serves the downloads of the page Keys: one value, or an export of many keys. */
@Controller
class KeysDownloadController {

    /**
     * The maximum length of the prefix in the file name of an export. It keeps the name within the
     * 255 bytes that file systems allow.
     */
    private static final int MAX_NAME_CHARACTERS = 50;

    private final KeysService keys;
    private final KeyEditorService editor;
    private final KeysPageFrame frame;

    KeysDownloadController(KeysService keys, KeyEditorService editor, KeysPageFrame frame) {
        this.keys = keys;
        this.editor = editor;
        this.frame = frame;
    }

    /**
     * Sends a value as a file. The response does not use the value's content type, so that no
     * browser displays or runs it.
     */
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

    /**
     * Returns the file name of an export. It lists the members whose writes may be missing, because
     * a download has no other place for a warning.
     */
    private static String exportName(String name, KeyClient client) {
        List<String> unheard = client.gaps().members();
        String whole = unheard.isEmpty() ? name : name + " without " + String.join(" ", unheard);
        return whole.replaceAll("[^\\p{L}\\p{N}]+", "-") + ".jsonl";
    }

    /**
     * Closes the connection before the response is complete, so that the browser reports the
     * download as failed.
     */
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

    /**
     * Returns the part of the key after its last slash. The browser replaces characters that the
     * user's file system forbids.
     */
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
