package dev.minidynamo.dashboard.console;

import dev.minidynamo.dashboard.cluster.ClusterPoller;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

import java.util.List;

/** Tells a user who looks for {@code /debug} at the dashboard's port to ask a node instead. */
@RestController
class DebugRoutesController {

    private final ClusterPoller poller;
    private final ConsoleService console;

    DebugRoutesController(ClusterPoller poller, ConsoleService console) {
        this.poller = poller;
        this.console = console;
    }

    @RequestMapping("/debug/**")
    void refuse() {
        List<String> nodes =
                poller.snapshot().shown().ids().stream()
                        .filter(node -> console.hasAddress(node.value()))
                        .map(node -> node + " at " + console.url(node.value()))
                        .toList();
        throw new ResponseStatusException(
                HttpStatus.NOT_FOUND,
                "This is the dashboard. The routes /debug/hints, /debug/ae, /debug/persist,"
                        + " /debug/explain/{key}, /debug/ring, /debug/tombstones, /debug/status and"
                        + " /debug/verify belong to the nodes. Ask one of them: "
                        + String.join(", ", nodes));
    }
}
