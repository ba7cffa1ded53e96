package dev.minidynamo.dashboard.control.web;

import dev.minidynamo.client.NodeApi;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.control.ControlForms;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.control.FaultWaiter;
import dev.minidynamo.dashboard.live.TrafficGenerator;
import dev.minidynamo.dashboard.scenario.Intervention;
import dev.minidynamo.dashboard.scenario.ScenarioReport;
import dev.minidynamo.dashboard.scenario.ScenarioRun;
import dev.minidynamo.dashboard.scenario.ScenarioService;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.process.NodeProcessControl;
import dev.minidynamo.web.ProblemException;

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

    /** The answer to an action that was carried out. */
    record Done(boolean done, String detail) {

        Done(String detail) {
            this(true, detail);
        }
    }

    /** The answer to a join, with the addresses of all nodes. */
    record Joined(boolean done, String detail, List<String> addresses) {}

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
    Done act(@PathVariable String id, @PathVariable String action, ControlForms.Fault form) {
        boolean waits = form.waits();
        NodeProcessControl.Action known = NodeProcessControl.Action.of(action);
        control.requireNode(id);
        String outage = control.stopsWrites(id, known) ? "Without " + id : null;
        Done done = intervene(Intervention.of(known, id), outage, () -> control.act(id, known));
        if (waits) {
            waiter.awaitNoticed(id, known);
        }
        return done;
    }

    /**
     * Carries out a change of the nodes or the network, which ends a running scenario. If the
     * request comes from a page and would end a scenario or stop all writes, the user must confirm
     * it first.
     *
     * @param outage if the change stops all writes, the beginning of the warning, such as "Without
     *     n2"
     */
    private Done intervene(
            Intervention intervention, @Nullable String outage, Supplier<String> change) {
        String warning =
                outage == null
                        ? ""
                        : outage
                                + ", too few nodes can reach each other. All writes will be refused"
                                + " until you undo this.";
        ScenarioRun run = scenarios.running().orElse(null);
        if (run != null && forms.canAsk()) {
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
                    "This stops all writes", warning, intervention.action());
        }
        return new Done(scenarios.intervene(intervention, change));
    }

    /** Removes the notice about a node that a scenario has left behind. */
    @PostMapping("/nodes/{id}/keep")
    Done keep(@PathVariable String id) {
        control.requireNode(id);
        scenarios.keepNode(id);
        return new Done(id + " stays in the cluster.");
    }

    @PostMapping("/nodes/{id}/snapshot")
    Done snapshot(@PathVariable String id) {
        return new Done(control.maintain(id, NodeApi::snapshot));
    }

    @PostMapping("/nodes/{id}/compact")
    Done compact(@PathVariable String id) {
        return new Done(control.maintain(id, NodeApi::compact));
    }

    @PostMapping("/nodes")
    Joined add(ControlForms.NewNodes form) {
        Integer size = form.clusterSize();
        String id = Objects.requireNonNullElse(form.id(), "");
        if (size != null && size <= control.addresses().size()) { // nothing changes
            return new Joined(true, control.growTo(size), control.addresses());
        }
        if (scenarios.running().isPresent()) {
            control.requireJoinPossible();
        }
        Done joined =
                intervene(
                        new Intervention("add a node", "added a node"),
                        null,
                        () -> size == null ? control.add(id) : control.growTo(size));
        return new Joined(true, joined.detail(), control.addresses());
    }

    /**
     * Makes a node hand over its data and leave the ring. With {@code dead}, immediately removes a
     * node that will never come back.
     */
    @PostMapping("/nodes/{id}/remove")
    Done remove(@PathVariable String id, ControlForms.Removal form) {
        boolean dead = form.isDead();
        control.requireRemovable(ControlForms.nodeId(id));
        return intervene(
                new Intervention("remove " + id, "removed " + id),
                null,
                () -> control.remove(id, dead));
    }

    @DeleteMapping("/nodes/{id}")
    Done deleteNode(@PathVariable String id, ControlForms.Removal form) {
        return remove(id, form);
    }

    @PostMapping("/links")
    Done injectLinkFault(ControlForms.Link form) {
        LinkFaultRequest fault = form.fault();
        control.requireNode(fault.a().value());
        control.requireNode(fault.b().value());
        String ends = fault.a() + " and " + fault.b();
        return intervene(
                fault.drop()
                        ? new Intervention("cut " + ends, "cut the link between " + ends)
                        : new Intervention("slow the link", "slowed the link between " + ends),
                control.stopsWrites(fault) ? "With no link between " + ends : null,
                () -> control.injectLinkFault(fault));
    }

    /** Cuts all links between the first half of the nodes and the others. */
    @PostMapping("/split")
    Done split(ControlForms.Fault form) {
        boolean waits = form.waits();
        Done done =
                intervene(
                        new Intervention("split the network", "split the network"),
                        control.splitStopsWrites() ? "With the network split" : null,
                        control::split);
        if (waits) {
            waiter.awaitSplit();
        }
        return done;
    }

    @PostMapping("/heal")
    Done heal(ControlForms.Fault form) {
        boolean waits = form.waits();
        Done done = intervene(Intervention.HEAL, null, control::healAll);
        if (!waits) {
            return done;
        }
        waiter.awaitSettled();
        return new Done("All faults have ended, and the cluster is settled.");
    }

    @DeleteMapping("/links")
    Done deleteLinkFaults(ControlForms.Fault form) {
        return heal(form);
    }

    @PostMapping("/samples")
    Done samples() {
        int stored = console.loadSamples(SAMPLE_KEYS);
        if (stored == 0) {
            throw new ControlException("No sample key could be stored.");
        }
        return new Done(stored + " of " + SAMPLE_KEYS + " sample keys were stored.");
    }

    /** Starts or stops the load that {@link TrafficGenerator} describes. */
    @PostMapping("/traffic")
    Done switchTraffic(ControlForms.Traffic form) {
        if (!form.starts()) {
            traffic.stop();
            return new Done("Traffic is off. Its keys are being removed.");
        }
        scenarios.requireNoneRunning();
        traffic.start(form.quorum(traffic.maxQuorum()));
        return new Done(
                "Traffic is on: two reads and two writes a second, for at most ten minutes.");
    }

    @PostMapping("/scenarios/{name}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ScenarioRun start(@PathVariable String name, ControlForms.ScenarioStart form) {
        Duration pause = Duration.ofSeconds(form.pauseSeconds());
        // Refuses an unknown name before the traffic is stopped.
        ScenarioService.Entry _ = scenarios.find(name);
        traffic.stopAndWait(); // its writes would create hints that disturb the scenario
        return scenarios.start(name, form.waits(), pause);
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
    ResponseEntity<ScenarioReport> report(@PathVariable String name, ControlForms.Report form) {
        ScenarioService.Entry entry = scenarios.find(name);
        BodyBuilder answer = ResponseEntity.ok().contentType(MediaType.APPLICATION_JSON);
        if (form.download() != null) {
            answer.header(
                    HttpHeaders.CONTENT_DISPOSITION,
                    "attachment; filename=\"scenario-" + name + ".json\"");
        }
        return answer.body(Objects.requireNonNullElse(entry.last(), entry));
    }

    @ExceptionHandler
    ModelAndView askFirst(UnconfirmedActionException action) {
        return forms.confirmation(action);
    }

    @ExceptionHandler({ControlException.class, IllegalArgumentException.class})
    ResponseEntity<ProblemDetail> refused(RuntimeException failure) {
        return ResponseEntity.of(refusalOrThrow(failure).toProblem()).build();
    }

    /**
     * Returns the refusal for a failure, or throws the failure again if it is a bug, which the
     * server then logs and answers with 500. Jetty reports a form that it cannot read by an
     * exception whose cause is an {@link IllegalArgumentException}.
     */
    private static ControlException refusalOrThrow(RuntimeException failure) {
        if (failure instanceof ControlException refusal) {
            return refusal;
        }
        if (ProblemException.isBadForm(failure)) {
            return new ControlException(String.valueOf(failure.getMessage()), failure);
        }
        throw failure;
    }
}
