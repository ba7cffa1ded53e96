package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.client.bulk.KeyDeletion;
import dev.minidynamo.dashboard.control.Notice;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.jobs.FolderDeletion;
import dev.minidynamo.dashboard.keys.jobs.ImportForm;
import dev.minidynamo.dashboard.keys.jobs.KeyJob;
import dev.minidynamo.dashboard.keys.jobs.KeyJobs;
import dev.minidynamo.dashboard.keys.jobs.PageImport;
import dev.minidynamo.dashboard.keys.jobs.SampleTable;
import dev.minidynamo.dashboard.keys.jobs.Uploads;
import dev.minidynamo.dashboard.keys.jobs.Uploads.Upload;

import jakarta.servlet.http.Part;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Controller;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.servlet.ModelAndView;

import java.io.IOException;
import java.util.List;

/**
 * Serves the long-running jobs of the page Keys: an import, the deletion of a folder, and their
 * progress.
 */
@Controller
class KeysJobController {

    /** The answer to a part of a file that the page's script has sent. */
    record Uploaded(String upload) {}

    private final Uploads uploads;
    private final PageImport imports;
    private final FolderDeletion folders;
    private final KeyJobs jobs;
    private final KeysPageFrame frame;

    KeysJobController(
            Uploads uploads,
            PageImport imports,
            FolderDeletion folders,
            KeyJobs jobs,
            KeysPageFrame frame) {
        this.uploads = uploads;
        this.imports = imports;
        this.folders = folders;
        this.jobs = jobs;
        this.frame = frame;
    }

    /** Asks for a file, or shows what its import would do. */
    @GetMapping(path = "/keys", params = "import")
    ModelAndView showImport(@RequestParam MultiValueMap<String, String> fields) {
        ImportForm form = ImportForm.parse(fields);
        ModelAndView page =
                frame.view("keys-import")
                        .addObject("list", frame.address().closed())
                        .addObject("prefix", form.prefix())
                        .addObject("sampleRows", SampleTable.ROWS)
                        .addObject("maxBytes", Uploads.MAX_FILE_BYTES);
        try {
            if (!form.upload().isEmpty()) {
                Upload upload = uploads.get(form.upload());
                upload.noteFolder(form.prefix());
                page.addObject("upload", upload)
                        .addObject("preview", imports.preview(upload, form));
            }
        } catch (KeysException e) {
            page.addObject("notice", new Notice(false, e.sentence()));
        }
        return page;
    }

    /**
     * Accepts an uploaded file, generates the sample table, or starts the import, depending on the
     * fields of the form; see {@link PageImport#start}.
     */
    @PostMapping(path = "/keys", params = "import")
    ModelAndView submitImport(
            @RequestParam MultiValueMap<String, String> fields,
            @RequestParam(required = false) @Nullable Part file,
            @RequestParam(defaultValue = "") String shown,
            @RequestParam(defaultValue = "") String shownPrefix,
            @RequestParam(required = false) @Nullable String start)
            throws IOException {
        ImportForm form = ImportForm.parse(fields);
        try {
            Body content = KeysPageFrame.chosen(file);
            if (file != null && content != null) {
                return KeysPageFrame.redirect(
                        form.ofFile(uploads.add(file.getSubmittedFileName(), content).id())
                                .address());
            }
            if (fields.containsKey("sample")) {
                return KeysPageFrame.redirect(
                        form.ofFile(uploads.add(SampleTable.NAME, SampleTable.generate()).id())
                                .address());
            }
            return KeysPageFrame.redirect(
                    start == null
                            ? form.address()
                            : imports.start(start, form, shown, shownPrefix).address());
        } catch (KeysException e) {
            return frame.done(form.address(), false, e.sentence());
        }
    }

    /** Takes the first part of a file, or the next part of {@code upload}. */
    @PostMapping("/keys/upload")
    @ResponseBody
    Uploaded upload(
            @RequestParam(required = false) @Nullable Part file,
            @RequestParam(defaultValue = "") String upload,
            @RequestParam(defaultValue = "0") long offset)
            throws IOException {
        Body part = KeysPageFrame.chosen(file);
        if (file == null || part == null) {
            throw new KeysException("The file is missing.");
        }
        Upload kept =
                upload.isEmpty()
                        ? uploads.add(file.getSubmittedFileName(), part)
                        : uploads.append(upload, offset, part.bytes());
        return new Uploaded(kept.id());
    }

    /**
     * Starts to delete a folder. {@code count} is the number of keys that the user has confirmed,
     * and {@code newest} is the time of their newest write. Keys with a later write are kept. For
     * {@code unheard}, see {@link FolderDeletion#start}.
     */
    @PostMapping(path = "/keys", params = "deleteFolder")
    ModelAndView deleteFolder(
            @RequestParam String start,
            @RequestParam long count,
            @RequestParam long newest,
            @RequestParam(defaultValue = "") List<String> unheard) {
        KeysAddress address = frame.address();
        if (address.view() != KeysAddress.View.DELETE_FOLDER) {
            throw new KeysException("The prefix of the folder is missing.");
        }
        try {
            return KeysPageFrame.redirect(
                    folders.start(start, address, new KeyDeletion.Count(count, newest), unheard)
                            .address());
        } catch (KeysException e) {
            return frame.done(address.toString(), false, e.sentence());
        }
    }

    @GetMapping(path = "/keys", params = "job")
    ModelAndView showJob(@RequestParam("job") String id) {
        KeyJob job = jobs.find(id);
        if (job == null) {
            return frame.done(
                    KeysAddress.ALL_KEYS.toString(),
                    false,
                    "The dashboard no longer knows this import or deletion. If it was restarted,"
                            + " the work has ended where it was.");
        }
        job.markSeen();
        return frame.view("keys-job").addObject("job", job).addObject("result", job.result());
    }

    @PostMapping(path = "/keys", params = "job")
    ModelAndView stopJob(@RequestParam("job") String id) {
        KeyJob job = jobs.find(id);
        if (job == null) {
            return showJob(id);
        }
        job.stop();
        return KeysPageFrame.redirect(job.address());
    }

    @ExceptionHandler({KeysException.class, IllegalArgumentException.class})
    ProblemDetail refuse(RuntimeException invalid) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, invalid.getMessage());
    }
}
