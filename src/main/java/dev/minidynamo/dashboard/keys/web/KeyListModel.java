package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.dashboard.keys.KeyListCache.Count;
import dev.minidynamo.dashboard.keys.KeyPart;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.jobs.KeyJob;
import dev.minidynamo.dashboard.keys.jobs.KeyJobs;

import org.springframework.stereotype.Component;
import org.springframework.ui.ModelMap;

import java.util.List;
import java.util.function.Supplier;

/** Gathers what the list of the page Keys shows. */
@Component
class KeyListModel {

    private final KeyJobs jobs;

    KeyListModel(KeyJobs jobs) {
        this.jobs = jobs;
    }

    ModelMap of(KeysAddress address, Supplier<Count> counter) {
        ModelMap list = new ModelMap("address", address);
        try {
            Count count = counter.get();
            list.addAttribute("listing", count.listing())
                    .addAttribute("countedAt", count.atMillis());
        } catch (KeysException e) {
            list.addAttribute("listProblem", e.sentence());
        }
        List<KeyJob> shown = jobs.shown();
        shown.forEach(KeyJob::markSeen);
        return list.addAttribute("prefixParts", KeyPart.of(address.prefix()))
                .addAttribute("jobs", shown);
    }
}
