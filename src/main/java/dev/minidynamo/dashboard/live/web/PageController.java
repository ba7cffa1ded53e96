package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.HintPage;
import dev.minidynamo.dashboard.bigscreen.ConsoleHistory;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleQuestion;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.RingGeometry;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.dashboard.process.ControlException;
import dev.minidynamo.dashboard.scenario.ScenarioService;
import dev.minidynamo.server.config.Settings;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Serves the page of the dashboard. Scripts request only the parts of the page that have changed.
 */
@Controller
class PageController {

    /** A page of the hints that the node {@code keeper} keeps for the node {@code target}. */
    record HintListQuery(String keeper, String target, String from) {

        HintListQuery {
            keeper = Objects.requireNonNullElse(keeper, "");
            target = Objects.requireNonNullElse(target, "");
            from = Objects.requireNonNullElse(from, "0");
        }
    }

    /** A change of the ring to preview: one more node, or the removal of the named one. */
    record PlanQuery(String add, String remove) {

        PlanQuery {
            add = Objects.requireNonNullElse(add, "");
            remove = Objects.requireNonNullElse(remove, "");
        }
    }

    private final ClusterPoller poller;
    private final EventStreamHub hub;
    private final ConsoleService console;
    private final ConsoleHistory history;
    private final ControlService control;
    private final ScenarioService scenarios;
    private final Settings settings;

    PageController(
            ClusterPoller poller,
            EventStreamHub hub,
            ConsoleService console,
            ConsoleHistory history,
            ControlService control,
            ScenarioService scenarios,
            Settings settings) {
        this.poller = poller;
        this.hub = hub;
        this.console = console;
        this.history = history;
        this.control = control;
        this.scenarios = scenarios;
        this.settings = settings;
    }

    /**
     * Adds the data that every page needs. The parameters {@code key} and {@code value} of the URL
     * are entered into the console.
     */
    @ModelAttribute
    void addCommonAttributes(
            ConsoleFields fields,
            @RequestParam(required = false) @Nullable String scenario,
            Model model) {
        ClusterSnapshot snapshot = addMoment(model);
        model.addAttribute("words", new DisplayFormat())
                .addAttribute("now", System.currentTimeMillis())
                .addAttribute("addresses", console)
                .addAttribute("form", fields.keyAndValue().request(snapshot))
                .addAttribute("categories", EventTimeline.CATEGORIES)
                .addAttribute("scenarios", scenarios.all())
                .addAttribute("shown", scenarios.shown(scenario))
                .addAttribute("view", scenario == null ? "live" : "scenarios")
                .addAttribute("readOnly", settings.readOnly());
    }

    /** Replaces all that the model says about the cluster by the newest moment. */
    private ClusterSnapshot addMoment(Model model) {
        EventStreamHub.Moment moment = hub.moment();
        ClusterSnapshot snapshot = moment.snapshot();
        model.addAllAttributes(moment.state())
                .addAttribute("sampledAt", snapshot.atMillis())
                .addAttribute("config", snapshot.config())
                .addAttribute("ring", RingGeometry.of(snapshot.shown(), snapshot.ring()));
        return snapshot;
    }

    @GetMapping("/")
    String index(ConsoleFields fields, PlanQuery plan, HintListQuery hintList, Model model) {
        plan(plan, model);
        lookup(fields, model);
        hints(hintList, model);
        Key chosen = choose(fields);
        if (chosen != null && !poller.snapshot().copies().covers(chosen)) {
            poller.look();
        }
        table(fields, model);
        model.addAttribute("filledKey", fields.encodedKey().encoded());
        return "index";
    }

    /** Returns the parts of the table and the ring that change with the copies. */
    @GetMapping("/parts/live")
    String table(ConsoleFields fields, Model model) {
        Key chosen = choose(fields);
        ClusterSnapshot snapshot = addMoment(model);
        model.addAttribute("table", KeyCopiesTable.of(snapshot, chosen))
                .addAttribute("chosen", chosen == null ? null : EncodedKey.of(chosen));
        return "parts/live";
    }

    /** Makes the nodes report the key of a request; returns null if it has no valid key. */
    private @Nullable Key choose(ConsoleFields fields) {
        try {
            Key key = fields.encodedKey().key();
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

    @GetMapping("/hints")
    String hints(HintListQuery query, Model model) {
        String keeper = query.keeper();
        String target = query.target();
        if (!keeper.isEmpty()) {
            model.addAttribute("keeper", keeper)
                    .addAttribute("target", target)
                    .addAttribute("from", query.from());
            try {
                HintPage page = console.listHints(keeper, target, query.from());
                model.addAttribute(
                                "hints",
                                page.hints().stream()
                                        .map(ListedHint::of)
                                        .sorted(
                                                Comparator.comparingLong(ListedHint::writtenMillis)
                                                        .reversed())
                                        .toList())
                        .addAttribute("nextHints", page.cursor());
            } catch (IOException e) {
                model.addAttribute("hintsProblem", e.getMessage());
            }
        }
        return "parts/hints :: result";
    }

    @PostMapping("/console")
    String console(
            ConsoleFields fields,
            @RequestHeader(value = "X-Fragment", required = false) @Nullable String fragment,
            @RequestParam Map<String, String> sent,
            Model model) {
        model.addAttribute("filledKey", fields.hasFilledKey() ? fields.filledKey() : "");
        ConsoleQuestion question = ConsoleQuestion.about(fields, poller.snapshot());
        if (question == null) {
            send(fields, model);
        } else {
            model.addAttribute("question", question)
                    .addAttribute("sent", sent)
                    .addAttribute("form", fields.request(poller.snapshot()));
        }
        if (fragment != null && question == null) {
            poller.pollSoon();
            return "parts/console :: result";
        }
        poller.look();
        table(fields, model);
        lookup(fields, model);
        return "index";
    }

    /** Returns the question that a request of either console would get, and sends nothing. */
    @PostMapping("/parts/question")
    String question(ConsoleFields fields, Model model) {
        model.addAttribute("question", ConsoleQuestion.about(fields, poller.snapshot()));
        return "parts/dialogs :: question";
    }

    private void send(ConsoleFields fields, Model model) {
        try {
            ConsoleForm form = fields.request(poller.snapshot());
            ConsoleResult result = console.run(form);
            if (choose(fields) != null) {
                history.add(form, result, poller.snapshot());
            }
            model.addAttribute("form", form)
                    .addAttribute("result", result)
                    .addAttribute("now", System.currentTimeMillis()); // the time of the answer
        } catch (IllegalArgumentException e) {
            model.addAttribute("result", ConsoleResult.refused(String.valueOf(e.getMessage()), ""))
                    .addAttribute("unsent", true);
        }
    }

    @GetMapping("/lookup")
    String lookup(ConsoleFields fields, Model model) {
        EncodedKey typed = fields.encodedKey();
        model.addAttribute("key", typed);
        if (!typed.text().isEmpty()) {
            try {
                model.addAttribute("lookup", console.lookup(typed));
            } catch (IOException e) {
                model.addAttribute("lookupProblem", e.getMessage());
            }
        }
        return "parts/lookup :: result";
    }

    @GetMapping("/plan")
    String plan(PlanQuery query, Model model) {
        String leaving = query.remove();
        try {
            if (!query.add().isEmpty()) {
                model.addAttribute("plan", control.planToAdd());
            } else if (!leaving.isEmpty()) {
                model.addAttribute("plan", control.planToRemove(leaving));
            }
        } catch (ControlException e) {
            model.addAttribute("planProblem", e.getMessage());
        }
        return "parts/plan :: result";
    }

    @GetMapping("/parts/ring")
    String ring(ConsoleFields fields, Model model) {
        table(fields, model);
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
