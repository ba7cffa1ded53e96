package dev.minidynamo.dashboard;

import dev.minidynamo.client.HintPage;
import dev.minidynamo.dashboard.bigscreen.ConsoleHistory;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.console.EncodedKey;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.RingGeometry;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.dashboard.process.ControlException;
import dev.minidynamo.dashboard.scenario.ScenarioService;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * Serves the page of the dashboard. Scripts request only the parts of the page that have changed.
 */
@Controller
record PageController(
        ClusterPoller poller,
        EventStreamHub hub,
        ConsoleService keys,
        ConsoleHistory history,
        ControlService control,
        ScenarioService scenarios,
        SecurityHeadersFilter headers) {

    /**
     * Adds the data that every page needs. The parameters {@code key} and {@code value} of the URL
     * are entered into the console.
     */
    @ModelAttribute
    void everywhere(@RequestParam Map<String, String> parameters, Model model) {
        ClusterSnapshot snapshot = poller.snapshot();
        Map<String, String> typed = new HashMap<>(parameters);
        typed.keySet().retainAll(Set.of("key", "keyEncoded", "value"));
        model.addAllAttributes(hub.state())
                .addAttribute("words", new DisplayFormat())
                .addAttribute("now", System.currentTimeMillis())
                .addAttribute("config", snapshot.config())
                .addAttribute("ring", RingGeometry.of(snapshot.shown(), snapshot.ring()))
                .addAttribute("addresses", keys)
                .addAttribute("form", ConsoleForm.of(typed, snapshot.config()))
                .addAttribute("categories", EventTimeline.CATEGORIES)
                .addAttribute("scenarios", scenarios.all())
                .addAttribute("shown", scenarios.shown(parameters.get("scenario")))
                .addAttribute("view", parameters.containsKey("scenario") ? "scenarios" : "live")
                .addAttribute("readOnly", headers.readOnly);
    }

    @GetMapping("/")
    String index(@RequestParam Map<String, String> parameters, Model model) {
        plan(parameters, model);
        lookup(parameters, model);
        keys(parameters, model);
        hints(parameters, model);
        Key chosen = choose(parameters);
        if (chosen != null && !poller.snapshot().copies().covers(chosen)) {
            poller.look();
        }
        table(parameters, model);
        return "index";
    }

    /** Returns the parts of the table and the ring that change with the copies. */
    @GetMapping("/parts/live")
    String table(@RequestParam Map<String, String> request, Model model) {
        Key chosen = choose(request);
        ClusterSnapshot snapshot = poller.snapshot();
        model.addAttribute("table", KeyCopiesTable.of(snapshot, chosen))
                .addAttribute("chosen", chosen == null ? null : EncodedKey.of(chosen))
                .addAttribute("ring", RingGeometry.of(snapshot.shown(), snapshot.ring()));
        return "parts/live";
    }

    /** Makes the nodes report the key of a request; returns null if it has no valid key. */
    private @Nullable Key choose(Map<String, String> request) {
        try {
            Key key = EncodedKey.of(request).key();
            poller.choose(key);
            return key;
        } catch (IllegalArgumentException noKey) {
            return null;
        }
    }

    /** One line of the list of hints. */
    public record ListedHint(EncodedKey key, List<ValueLabel> values, long writtenMillis) {

        static ListedHint of(HintPage.Entry hint) {
            return new ListedHint(
                    EncodedKey.of(Key.of(hint.key())),
                    ValueLabel.of(hint.cell()),
                    hint.cell().version().wallMillis());
        }
    }

    /** Lists a page of the hints that the node {@code keeper} keeps for the node {@code target}. */
    @GetMapping("/hints")
    String hints(@RequestParam Map<String, String> request, Model model) {
        String keeper = request.getOrDefault("keeper", "");
        String target = request.getOrDefault("target", "");
        if (!keeper.isEmpty()) {
            model.addAttribute("keeper", keeper).addAttribute("target", target);
            try {
                HintPage page = keys.listHints(keeper, target, request.getOrDefault("from", "0"));
                model.addAttribute("hints", page.hints().stream().map(ListedHint::of).toList())
                        .addAttribute("nextHints", page.cursor());
            } catch (IOException e) {
                model.addAttribute("hintsProblem", e.getMessage());
            }
        }
        return "parts/hints :: result";
    }

    @PostMapping("/console")
    String console(
            @RequestParam Map<String, String> given,
            @RequestHeader(value = "X-Fragment", required = false) @Nullable String fragment,
            Model model) {
        try {
            ConsoleForm form = ConsoleForm.of(given, poller.snapshot().config());
            ConsoleResult result = keys.run(form);
            if (choose(given) != null) {
                history.add(form, result, poller.snapshot());
            }
            model.addAttribute("form", form)
                    .addAttribute("result", result)
                    .addAttribute("now", System.currentTimeMillis()); // the time of the answer
        } catch (IllegalArgumentException e) {
            model.addAttribute("result", ConsoleResult.refused(String.valueOf(e.getMessage()), ""));
        }
        if (fragment != null) {
            poller.pollSoon();
            return "parts/console :: result";
        }
        poller.look();
        table(given, model);
        lookup(given, model);
        keys(Map.of(), model);
        return "index";
    }

    @GetMapping("/lookup")
    String lookup(@RequestParam Map<String, String> parameters, Model model) {
        EncodedKey typed = EncodedKey.of(parameters);
        model.addAttribute("key", typed);
        if (!typed.text().isEmpty()) {
            try {
                model.addAttribute("lookup", keys.lookup(typed));
            } catch (IOException e) {
                model.addAttribute("lookupProblem", e.getMessage());
            }
        }
        return "parts/lookup :: result";
    }

    @GetMapping("/plan")
    String plan(@RequestParam Map<String, String> parameters, Model model) {
        String leaving = parameters.getOrDefault("remove", "");
        try {
            if (!parameters.getOrDefault("add", "").isEmpty()) {
                model.addAttribute("plan", control.planToAdd());
            } else if (!leaving.isEmpty()) {
                model.addAttribute("plan", control.planToRemove(leaving));
            }
        } catch (ControlException | NoSuchElementException e) {
            model.addAttribute("planProblem", e.getMessage());
        }
        return "parts/plan :: result";
    }

    @GetMapping("/keys")
    String keys(@RequestParam Map<String, String> parameters, Model model) {
        String prefix = parameters.getOrDefault("prefix", "");
        String cursor = parameters.getOrDefault("cursor", "");
        model.addAttribute("prefix", prefix).addAttribute("cursor", cursor);
        try {
            model.addAttribute("keys", keys.listKeys(prefix, cursor));
        } catch (IOException e) {
            model.addAttribute("keysProblem", e.getMessage());
        }
        return "parts/keys :: result";
    }

    @GetMapping("/parts/ring")
    String ring(@RequestParam Map<String, String> request, Model model) {
        table(request, model);
        return "parts/ring :: ring";
    }

    @GetMapping("/parts/figures")
    String figures() {
        return "parts/charts :: figures";
    }

    /** Returns the list of scenarios, with the report of the given one. */
    @GetMapping("/parts/scenario/{name}")
    String scenario(@PathVariable String name, Model model) {
        model.addAttribute("shown", scenarios.shown(name));
        return "parts/scenarios :: scenarios";
    }
}
