package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.KeyCount;
import dev.minidynamo.dashboard.keys.KeyListService;
import dev.minidynamo.dashboard.keys.KeyListing;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.jobs.KeyJobs;
import dev.minidynamo.dashboard.keys.jobs.PageImport;
import dev.minidynamo.dashboard.keys.jobs.SampleTable;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.support.RequestContextUtils;

/** Serves the button of the guide on the page Keys, which writes the {@link SampleTable}. */
@Controller
class KeysGuideController {

    private static final String GUIDE = "keys#guide";

    private final KeyListService lists;
    private final PageImport imports;
    private final KeyJobs jobs;
    private final KeysPageFrame frame;

    KeysGuideController(
            KeyListService lists, PageImport imports, KeyJobs jobs, KeysPageFrame frame) {
        this.lists = lists;
        this.imports = imports;
        this.jobs = jobs;
        this.frame = frame;
    }

    /**
     * Imports the sample table. If its folder may already contain keys, the user must confirm this
     * first.
     */
    @PostMapping(path = "/keys", params = "guide")
    ModelAndView write(
            @RequestParam String start,
            @RequestParam(defaultValue = "false") boolean replace,
            HttpServletRequest request) {
        KeysAddress folder = KeysAddress.ALL_KEYS.list(KeysAddress.ofBytes(SampleTable.PREFIX));
        try {
            String question =
                    replace || jobs.find(start) != null ? null : questionAbout(lists.list(folder));
            if (question == null) {
                imports.startSample(start, folder);
            } else {
                RequestContextUtils.getOutputFlashMap(request).put("guideQuestion", question);
            }
            return KeysPageFrame.redirect(GUIDE);
        } catch (KeysException e) {
            return frame.done(GUIDE, false, e.sentence());
        }
    }

    private static @Nullable String questionAbout(KeyListing folder) {
        KeyCount count = folder.total();
        if (count == null || !count.certain()) {
            return "The folder " + SampleTable.PREFIX + " may have keys already.";
        }
        return count.tally().keys() == 0
                ? null
                : "The folder "
                        + SampleTable.PREFIX
                        + " has "
                        + DisplayFormat.count(count.tally().keys(), "key")
                        + " already.";
    }
}
