package dev.minidynamo.dashboard.control.web;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.api.ControlResult;
import dev.minidynamo.api.FaultList;
import dev.minidynamo.api.ScenarioSummary;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.control.ControlForms;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.control.FaultWaiter;
import dev.minidynamo.dashboard.control.LinkChange;
import dev.minidynamo.dashboard.live.TrafficGenerator;
import dev.minidynamo.dashboard.scenario.Intervention;
import dev.minidynamo.dashboard.scenario.ScenarioReport;
import dev.minidynamo.dashboard.scenario.ScenarioRun;
import dev.minidynamo.dashboard.scenario.ScenarioService;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeProcessControl;

import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.ResponseEntity.BodyBuilder;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.ModelAndView;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Controls nodes, links and scenarios, and answers in JSON. {@link FormResponses} turns the answers
 * into pages for HTML forms.
 */
@RestController
@RequestMapping("/control")
class ControlController {

    /**
     * The number of sample keys. They are enough to put keys on every node, and few enough to be
     * stored while the user waits.
     */
    private static final int SAMPLE_KEYS = 100;

    private final ControlService control;
    private final ConsoleService console;
    private final ScenarioService scenarios;
    private final TrafficGenerator traffic;
    private final FormResponses forms;
    private final FaultWaiter waiter;

    ControlController(
            ControlService control,
            ConsoleService console,
            ScenarioService scenarios,
            TrafficGenerator traffic,
            FormResponses forms,
            FaultWaiter waiter) {
        this.control = control;
        this.console = console;
        this.scenarios = scenarios;
        this.traffic = traffic;
        this.forms = forms;
        this.waiter = waiter;
    }

    @PostMapping("/nodes/{id}/{action}")
    ControlResult act(
            @PathVariable String id, @PathVariable String action, ControlRequests.Wait request) {
        NodeProcessControl.Action known = NodeProcessControl.Action.of(action);
        control.requirePossible(id, known);
        String outage = control.stopsWrites(id, known) ? "Without " + id : null;
        ControlResult done =
                intervene(Intervention.of(known, id), outage, () -> control.act(id, known));
        if (request.untilNoticed()) {
            waiter.awaitNoticed(id, known);
        }
        return done;
    }

    /**
     * Carries out a change of the nodes or the network, which ends a running scenario. If the
     * request comes from a page and would end a scenario or stop all writes, the user must confirm
     * it first. The caller must have checked the request, so that a refusal ends no scenario.
     *
     * @param outage if the change stops all writes, the beginning of the warning, such as "Without
     *     n2"
     */
    private ControlResult intervene(
            Intervention intervention, @Nullable String outage, Supplier<String> change) {
        String writes = traffic.view().unusual() ? "writes with the default setting" : "writes";
        String warning =
                outage == null
                        ? ""
                        : outage
                                + ", too few nodes can reach each other. All "
                                + writes
                                + " will be refused until you undo this.";
        ScenarioRun run = scenarios.running().orElse(null);
        if (run != null && forms.isUnconfirmed()) {
            String text =
                    "The scenario “%s” is running, and cannot go on after this change. "
                                    .formatted(run.title())
                            + (intervention.heals()
                                    ? ""
                                    : "Its faults stay until you press Heal all. ")
                            + warning;
            throw new UnconfirmedActionException(
                    "This ends the scenario", text.strip(), intervention.action());
        }
        if (outage != null && forms.isUnconfirmed()) {
            throw new UnconfirmedActionException(
                    "This stops all " + writes, warning, intervention.action());
        }
        return ControlResult.of(scenarios.intervene(intervention, change));
    }

    /** Removes the notice about a node that a scenario has left behind. */
    @PostMapping("/nodes/{id}/keep")
    ControlResult keep(@PathVariable String id) {
        control.requireNode(id);
        scenarios.keepNode(id);
        return ControlResult.of(id + " stays in the cluster.");
    }

    @PostMapping("/nodes/{id}/snapshot")
    ControlResult snapshot(@PathVariable String id) {
        return ControlResult.of(control.maintain(id, NodeApi::snapshot));
    }

    @PostMapping("/nodes/{id}/compact")
    ControlResult compact(@PathVariable String id) {
        return ControlResult.of(control.maintain(id, NodeApi::compact));
    }

    @PostMapping("/nodes")
    ControlResult add(ControlRequests.NewNodes request) {
        Integer size = ControlForms.clusterSize(request);
        String id = Objects.requireNonNullElse(request.id(), "");
        if (size != null && size <= control.addresses().size()) { // nothing changes
            return new ControlResult(true, control.growTo(size), control.addresses());
        }
        control.requireAddable(size == null ? id : "");
        ControlResult joined =
                intervene(
                        new Intervention("add a node", "added a node"),
                        null,
                        () -> size == null ? control.add(id) : control.growTo(size));
        return new ControlResult(true, joined.detail(), control.addresses());
    }

    /**
     * Makes a node hand over its data and leave the ring. With {@code dead}, immediately removes a
     * node that will never come back.
     */
    @PostMapping("/nodes/{id}/remove")
    ControlResult remove(@PathVariable String id, ControlRequests.Removal request) {
        boolean dead = request.dead();
        control.requireRemovable(id, dead);
        return intervene(
                new Intervention("remove " + id, "removed " + id),
                null,
                () -> control.remove(id, dead));
    }

    @DeleteMapping("/nodes/{id}")
    ControlResult deleteNode(@PathVariable String id, ControlRequests.Removal request) {
        return remove(id, request);
    }

    @GetMapping("/faults")
    FaultList faults() {
        return control.faults();
    }

    @PostMapping("/links")
    ControlResult injectLinkFault(ControlRequests.Link request) {
        LinkChange change = control.planLinkFault(request);
        return changeLinks(change, "Without " + change.links(), request.untilNoticed());
    }

    @PostMapping("/split")
    ControlResult split(ControlRequests.Split request) {
        return changeLinks(
                control.planSplit(request), "With the network split", request.untilNoticed());
    }

    private ControlResult changeLinks(LinkChange change, String outage, boolean untilNoticed) {
        control.requirePossible(change);
        ControlResult done =
                intervene(
                        Intervention.of(change),
                        control.stopsWrites(change) ? outage : null,
                        () -> control.changeLinks(change));
        if (untilNoticed) {
            waiter.awaitNoticed(change);
        }
        return done;
    }

    @PostMapping("/heal")
    ControlResult heal(ControlRequests.Wait request) {
        ControlResult done = intervene(Intervention.HEAL, null, control::healAll);
        if (!request.untilNoticed()) {
            return done;
        }
        waiter.awaitSettled();
        return ControlResult.of("All faults have ended, and the cluster is settled.");
    }

    @DeleteMapping("/links")
    ControlResult deleteLinkFaults(ControlRequests.Wait request) {
        return heal(request);
    }

    @PostMapping("/samples")
    ControlResult samples() {
        int stored = console.loadSamples(SAMPLE_KEYS);
        if (stored == 0) {
            throw new ControlException("No sample key could be stored.");
        }
        return ControlResult.of(stored + " of " + SAMPLE_KEYS + " sample keys were stored.");
    }

    /** Starts or stops the load that {@link TrafficGenerator} describes. */
    @PostMapping("/traffic")
    ControlResult switchTraffic(ControlRequests.Traffic request) {
        if (Boolean.FALSE.equals(request.on())) {
            traffic.stop();
            return ControlResult.of("Traffic is off. Its keys are being removed.");
        }
        scenarios.requireNoneRunning();
        traffic.start(ControlForms.quorum(request.quorum(), traffic.maxQuorum()));
        return ControlResult.of(
                "Traffic is on: two reads and two writes a second, for at most ten minutes.");
    }

    /** Changes the R, W and mode of the traffic, but never switches it on. */
    @PostMapping("/traffic/quorum")
    ControlResult chooseQuorum(ControlRequests.Quorum request) {
        return ControlResult.of(
                traffic.choose(ControlForms.quorum(request, traffic.maxQuorum()))
                        ? "Traffic goes on with this setting."
                        : "Traffic is off, so nothing has changed.");
    }

    @GetMapping("/scenarios")
    List<ScenarioSummary> scenarios() {
        return scenarios.summaries();
    }

    @PostMapping("/scenarios/{name}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ScenarioRun start(@PathVariable String name, ControlRequests.ScenarioStart request) {
        Duration pause = ControlForms.pause(request);
        // A refused request must not stop the traffic.
        ScenarioService.Entry _ = scenarios.find(name);
        scenarios.requireNoneRunning();
        traffic.stopAndWait(); // its writes would create hints that disturb the scenario
        return scenarios.start(name, request.stepByStep(), pause);
    }

    /** Continues a waiting scenario with its next step. */
    @PostMapping("/scenarios/{name}/next")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ScenarioService.Entry next(@PathVariable String name) {
        return scenarios.next(name);
    }

    @PostMapping("/scenarios/{name}/abort")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ScenarioService.Entry abort(@PathVariable String name) {
        return scenarios.abort(name);
    }

    @DeleteMapping("/scenarios/{name}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ScenarioService.Entry deleteRun(@PathVariable String name) {
        return abort(name);
    }

    @GetMapping("/scenarios/{name}")
    ResponseEntity<ScenarioReport> report(
            @PathVariable String name, ControlRequests.Report request) {
        ScenarioService.Entry entry = scenarios.find(name);
        BodyBuilder answer = ResponseEntity.ok().contentType(MediaType.APPLICATION_JSON);
        if (request.download() != null) {
            answer.header(
                    HttpHeaders.CONTENT_DISPOSITION,
                    "attachment; filename=\"scenario-" + name + ".json\"");
        }
        return answer.body(Objects.requireNonNullElse(entry.last(), entry));
    }

    @ExceptionHandler
    ModelAndView askFirst(UnconfirmedActionException action, HttpServletResponse response) {
        return forms.confirmation(action.question, response);
    }

    @ExceptionHandler
    ResponseEntity<ProblemDetail> refused(ControlException refusal) {
        return ResponseEntity.of(refusal.toProblem()).build();
    }
}
