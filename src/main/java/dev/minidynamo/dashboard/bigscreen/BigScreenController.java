package dev.minidynamo.dashboard.bigscreen;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ConsoleChoices;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleQuestion;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.dashboard.console.LastGet;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.FragmentRenderer;
import dev.minidynamo.dashboard.live.HealthView;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.QuorumFragment;
import dev.minidynamo.dashboard.live.QuorumTableFragment;
import dev.minidynamo.dashboard.live.RingFragments;
import dev.minidynamo.dashboard.live.TrafficFragment;
import dev.minidynamo.dashboard.live.TrafficView;
import dev.minidynamo.dashboard.question.QuestionDialog;
import dev.minidynamo.dashboard.scenario.ScenarioExchange;
import dev.minidynamo.dashboard.scenario.ScenarioPanel;
import dev.minidynamo.dashboard.scenario.ScenarioService;
import dev.minidynamo.dashboard.scenario.ScenarioStory;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.view.RedirectView;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Serves the big screen, and carries out the requests of its console. */
@Controller
public class BigScreenController {

    public static final String PAGE = "big-screen";

    private static final Set<String> OPERATIONS = Set.of("get", "put", "delete");

    private static final DisplayFormat WORDS = new DisplayFormat();

    record Headline(BigScreen screen, HealthView health) {}

    record Announcement(HealthView health) {}

    /** {@code leftover} is the node that a stopped scenario has added, or empty. */
    record Nodes(
            BigScreen screen,
            List<List<ScreenNode>> sides,
            String leftover,
            String from,
            boolean readOnly) {}

    /**
     * The model of the scenario's current step; {@code panel} is null unless a scenario is shown.
     */
    record Stage(@Nullable ScenarioPanel panel, String from) {}

    record Exchanges(List<ScenarioExchange> exchanges) {}

    /**
     * The query parameters that select what the big screen shows.
     *
     * @param show with "ring", a large ring takes the place of the cards
     * @param scenario the scenario whose result stays on the screen; a running one is always shown
     */
    record Layout(@Nullable String show, @Nullable String scenario) {
        boolean showsRing() {
            return "ring".equals(show);
        }

        /**
         * Returns the address to which the browser returns after a button's form was sent without
         * JavaScript.
         */
        String address() {
            return showsRing() ? PAGE + "?show=ring" : PAGE;
        }

        /**
         * Returns the address of the other layout: the large ring if the cards are shown, and the
         * cards otherwise. The address keeps the key, if there is one.
         */
        String addressOfOther(EncodedKey key) {
            StringJoiner query = new StringJoiner("&", PAGE + "?", "").setEmptyValue(PAGE);
            if (!showsRing()) {
                query.add("show=ring");
            }
            if (!key.text().isEmpty()) {
                query.add("key=" + EncodedKey.encode(key.text()));
                query.add("keyEncoded=" + EncodedKey.encode(key.encoded()));
            }
            return query.toString();
        }
    }

    record Answers(BigScreen screen, QuorumFragment.Boxes quorum, DisplayFormat words, long now) {}

    record Choices(ConsoleChoices choices) {}

    record Actions(HealthView health, TrafficView traffic, String from, boolean readOnly) {}

    private final ClusterPoller poller;
    private final EventStreamHub hub;
    private final FragmentRenderer renderer;
    private final ConsoleService console;
    private final ConsoleHistory history;
    private final ScenarioService scenarios;
    private final Settings settings;
    private final ClusterConfig atStart;

    BigScreenController(
            ClusterPoller poller,
            EventStreamHub hub,
            FragmentRenderer renderer,
            ConsoleService console,
            ConsoleHistory history,
            ScenarioService scenarios,
            Settings settings,
            ClusterConfig atStart) {
        this.poller = poller;
        this.hub = hub;
        this.renderer = renderer;
        this.console = console;
        this.history = history;
        this.scenarios = scenarios;
        this.settings = settings;
        this.atStart = atStart;
    }

    @GetMapping("/" + PAGE)
    String page(
            ConsoleTarget target, ConsoleFields.Condition condition, Layout layout, Model model) {
        return render(ConsoleFields.afterRequest(target, condition), layout, model);
    }

    /** Renders the page. First polls the nodes if they have not reported the page's key yet. */
    private String render(ConsoleFields fields, Layout layout, Model model) {
        Key key = follow(fields.target(), scenarios.panel(layout.scenario()));
        if (key != null && !poller.snapshot().copies().covers(key)) {
            poller.look();
        }
        Moment moment = hub.moment();
        ConsoleForm form = fields.request(moment.snapshot());
        model.addAllAttributes(Fragment.variablesOf(fragments(moment, fields.target(), layout)))
                .addAttribute("showsRing", layout.showsRing())
                .addAttribute("otherLayout", layout.addressOfOther(fields.target().encodedKey()))
                .addAttribute("moment", moment)
                .addAttribute("form", form)
                .addAttribute("choices", ConsoleChoices.of(moment.snapshot(), form.node()))
                .addAttribute("config", moment.snapshot().config());
        return PAGE;
    }

    @GetMapping(path = "/events", params = "page=" + PAGE)
    SseEmitter stream(ConsoleTarget target, Layout layout) {
        return hub.connect(view(target, layout));
    }

    @GetMapping(path = "/events/state", params = "page=" + PAGE)
    @ResponseBody
    JsonNode poll(ConsoleTarget target, Layout layout) {
        return hub.state(view(target, layout));
    }

    private EventStreamHub.PageView view(ConsoleTarget target, Layout layout) {
        follow(target); // refuses an invalid key before the stream begins
        return moment -> renderer.render(fragments(moment, target, layout));
    }

    private List<Fragment> fragments(Moment moment, ConsoleTarget target, Layout layout) {
        ScenarioPanel panel = scenarios.panel(layout.scenario());
        ScenarioStory story = panel == null ? null : panel.story();
        Key key = follow(target, panel);
        BigScreen screen =
                story == null
                        ? BigScreen.of(moment.snapshot(), key, history)
                        : BigScreen.of(moment.snapshot(), story);
        List<Fragment> all =
                new ArrayList<>(cardsAndControls(moment, target, screen, layout.address()));
        all.add(
                new Fragment(
                        "parts/scenario-screen",
                        "scenario-step",
                        new Stage(story == null ? null : panel, layout.address())));
        all.add(
                new Fragment(
                        "parts/scenario-screen",
                        "scenario-answers",
                        new Exchanges(story == null ? List.of() : story.exchanges())));
        all.add(QuorumTableFragment.of(story == null ? null : story.table()));
        all.add(QuorumFragment.of(moment.snapshot(), target));
        all.add(TrafficFragment.of(moment.traffic()));
        if (layout.showsRing()) {
            KeyCopiesTable table =
                    story != null
                            ? KeyCopiesTable.of(
                                    moment.snapshot(), List.of(), key, moment.totalKeys())
                            : KeyCopiesTable.of(moment.snapshot(), key, moment.totalKeys());
            all.addAll(RingFragments.picture(moment.cluster(), table));
        }
        return all;
    }

    private List<Fragment> cardsAndControls(
            Moment moment, ConsoleTarget target, BigScreen screen, String from) {
        HealthView health = moment.cluster().health();
        ConsoleChoices choices = ConsoleChoices.of(moment.snapshot(), target.node());
        boolean readOnly = settings.readOnly();
        boolean countsDown =
                screen.answers().stream().anyMatch(answer -> answer.kept().expiresAtMillis() > 0);
        long now = countsDown ? System.currentTimeMillis() : 0;
        return List.of(
                new Fragment(PAGE, "headline", new Headline(screen, health)),
                new Fragment(PAGE, "announcement", new Announcement(health)),
                new Fragment(
                        PAGE,
                        "nodes",
                        new Nodes(
                                screen,
                                ScreenNode.sides(screen, moment.cluster(), atStart),
                                scenarios.leftoverNode(),
                                from,
                                readOnly)),
                new Fragment(
                        PAGE,
                        "answers",
                        new Answers(
                                screen,
                                QuorumFragment.Boxes.of(moment.snapshot(), target),
                                WORDS,
                                now)),
                new Fragment(PAGE, "console-node", new Choices(choices)),
                new Fragment(
                        PAGE, "actions", new Actions(health, moment.traffic(), from, readOnly)));
    }

    /**
     * Returns the key that the screen follows, and makes the nodes report it. While a scenario is
     * shown, only the keys of that scenario are followed.
     */
    private @Nullable Key follow(ConsoleTarget target, @Nullable ScenarioPanel panel) {
        ScenarioStory story = panel == null ? null : panel.story();
        if (story == null) {
            return follow(target);
        }
        story.keys().forEach(poller::choose);
        return story.followedKey();
    }

    /**
     * Returns the key in the page's address or, if there is none, the key of the console's last
     * request. Includes this key in the next polls of the nodes.
     */
    private @Nullable Key follow(ConsoleTarget target) {
        EncodedKey linkedKey = target.encodedKey();
        Key key = linkedKey.text().isEmpty() ? history.lastKey().orElse(null) : linkedKey.key();
        if (key != null) {
            poller.choose(key);
        }
        return key;
    }

    /**
     * Sends a request to a node, and redirects to the page, which lists the answer. If the user
     * must confirm the request first, returns the page with a {@link ConsoleQuestion} instead.
     */
    @PostMapping("/" + PAGE)
    ModelAndView send(
            ConsoleTarget target,
            ConsoleFields.Entry entry,
            ConsoleFields.Kept kept,
            ConsoleFields.Condition condition,
            ConsoleFields.Confirmation confirmation,
            Layout layout,
            @RequestParam Map<String, String> sent,
            Model model,
            HttpServletRequest servletRequest,
            HttpServletResponse response) {
        ConsoleFields fields = new ConsoleFields(target, entry, kept, condition, confirmation);
        ConsoleQuestion question = ConsoleQuestion.about(fields, poller.snapshot());
        if (question != null) {
            return QuestionDialog.isAcceptedBy(servletRequest)
                    ? QuestionDialog.render(question.toQuestion(), response)
                    : new ModelAndView(
                            render(fields, layout, model),
                            Map.of("question", question.toQuestion(), "sent", sent));
        }
        ConsoleForm request = fields.request(poller.snapshot());
        if (!OPERATIONS.contains(request.operation())) {
            throw new IllegalArgumentException("The operation must be get, put or delete.");
        }
        Key key = request.key().key();
        poller.choose(key);
        if (request.deletes() && request.context().isEmpty()) {
            request = request.withContext(history.contextOfLastRead(key));
        }
        ClusterSnapshot before = poller.snapshot();
        ConsoleResult result = console.run(request);
        history.add(request, result, before, poller.snapshot());
        poller.pollSoon();
        // The address is relative, because a proxy may serve the dashboard below another path.
        String page =
                "%s?node=%s&r=%s&w=%s&mode=%s%s"
                        .formatted(
                                PAGE,
                                EncodedKey.encode(request.node()),
                                EncodedKey.encode(request.r()),
                                EncodedKey.encode(request.w()),
                                EncodedKey.encode(request.mode()),
                                LastGet.after(request, result, poller.snapshot()).asParameters());
        RedirectView redirect = new RedirectView(layout.showsRing() ? page + "&show=ring" : page);
        redirect.setStatusCode(HttpStatus.SEE_OTHER);
        redirect.setExposeModelAttributes(false);
        return new ModelAndView(redirect);
    }

    @ExceptionHandler
    ProblemDetail refuse(IllegalArgumentException invalid) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, invalid.getMessage());
    }
}
