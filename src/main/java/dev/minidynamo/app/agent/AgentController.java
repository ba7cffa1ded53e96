package dev.minidynamo.app.agent;

import dev.minidynamo.dashboard.control.ControlForms;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeProcessControl;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessSupervisor;

import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets a dashboard on another machine control an agent's node over HTTP. */
@RestController
@RequestMapping("/agent/nodes/{id}")
public class AgentController {

    private final ProcessSupervisor supervisor;

    AgentController(ProcessSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    @GetMapping
    NodeProcessView view(@PathVariable String id) {
        return supervisor.node(ControlForms.nodeId(id)).view();
    }

    @PostMapping("/{action:kill|restart|pause|resume}")
    NodeProcessView act(@PathVariable String id, @PathVariable String action) {
        return supervisor.node(ControlForms.nodeId(id)).act(NodeProcessControl.Action.of(action));
    }

    @ExceptionHandler
    ProblemDetail refused(ControlException refusal) {
        return refusal.toProblem();
    }
}
