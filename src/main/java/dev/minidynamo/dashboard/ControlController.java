package dev.minidynamo.dashboard;

import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.live.TrafficGenerator;
import dev.minidynamo.dashboard.process.ControlException;
import dev.minidynamo.dashboard.process.LinkFaultRequest;
import dev.minidynamo.dashboard.process.NodeProcessControl;
import dev.minidynamo.dashboard.scenario.ScenarioService;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.ResponseEntity.BodyBuilder;
import org.springframework.stereotype.Controller;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.support.RequestContextUtils;
import org.springframework.web.servlet.view.RedirectView;
import org.springframework.web.util.UrlPathHelper;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;

/**
 * Controls nodes, links and scenarios. Answers HTML forms with a redirect to the page, and other
 * requests with JSON.
 */
@Controller
@RequestMapping("/control")
record ControlController(
        ControlService control,
        ConsoleService keys,
        ScenarioService scenarios,
        TrafficGenerator traffic,
        HttpServletRequest request) {

    /** The result of an action, which the page shows after the redirect. */
    public record Notice(boolean good, String text) {}

    @PostMapping("/nodes/{id}/{action}")
    Object act(@PathVariable String id, @PathVariable String action) {
        NodeProcessControl.Action what = NodeProcessControl.Action.of(action);
        if (mayAsk() && control.stopsWrites(id, what)) {
            return ask("Without " + id, action + " " + id, Map.of());
        }
        return done(control.act(id, what));
    }

    @PostMapping("/nodes/{id}/snapshot")
    Object snapshot(@PathVariable String id) {
        return done(control.maintain(id, "snapshot"));
    }

    @PostMapping("/nodes/{id}/compact")
    Object compact(@PathVariable String id) {
        return done(control.maintain(id, "compact"));
    }

    /**
     * Adds a node to the cluster; the field {@code id} can give its name. With the field {@code
     * count}, adds nodes until the cluster has that many. The JSON answer also has the addresses of
     * all nodes.
     */
    @PostMapping("/nodes")
    Object add() throws IOException {
        Map<String, String> fields = fields();
        String count = fields.get("count");
        if (count != null && !count.matches("[1-9]")) {
            throw new IllegalArgumentException(
                    "count is \"" + count + "\"; it must be a whole number from 1 to 9.");
        }
        String sentence =
                count == null
                        ? control.add(fields.getOrDefault("id", ""))
                        : control.growTo(Integer.parseInt(count));
        return isForm()
                ? done(sentence)
                : ResponseEntity.ok(
                        Map.of("done", true, "detail", sentence, "addresses", control.addresses()));
    }

    /**
     * Makes a node hand over its data and leave the ring. With {@code dead}, immediately removes a
     * node that will never come back.
     */
    @DeleteMapping("/nodes/{id}")
    Object remove(@PathVariable String id, @RequestParam(defaultValue = "false") boolean dead) {
        return done(control.remove(id, dead));
    }

    /** Removes a node like {@link #remove}, for forms, which cannot send a DELETE. */
    @PostMapping("/nodes/{id}/remove")
    Object removeForm(@PathVariable String id, @RequestParam(defaultValue = "false") boolean dead) {
        return remove(id, dead);
    }

    /** Cuts or slows the link between two nodes; {@link LinkFaultRequest} parses the fields. */
    @PostMapping("/links")
    Object disturb() throws IOException {
        Map<String, String> fields = fields();
        LinkFaultRequest fault = LinkFaultRequest.of(fields);
        if (mayAsk() && control.stopsWrites(fault)) {
            String ends = fault.a() + " and " + fault.b();
            return ask("With no link between " + ends, "cut " + ends, fields);
        }
        return done(control.injectLinkFault(fault));
    }

    /** Cuts all links between the first half of the nodes and the others. */
    @PostMapping("/split")
    Object split() {
        if (mayAsk() && control.splitStopsWrites()) {
            return ask("With the network split", "split the network", Map.of());
        }
        return done(control.split());
    }

    @DeleteMapping("/links")
    Object heal() {
        return healAll();
    }

    @PostMapping("/heal")
    Object healAll() {
        return done(control.healAll());
    }

    @PostMapping("/samples")
    Object samples() {
        int stored = keys.loadSamples(100);
        if (stored == 0) {
            throw new ControlException("No sample key could be stored.");
        }
        return done(stored + " of 100 sample keys were stored.");
    }

    /**
     * Starts the load that {@link TrafficGenerator} describes, or stops it with {@code on=false}.
     */
    @PostMapping("/traffic")
    Object switchTraffic() throws IOException {
        String on = fields().getOrDefault("on", "true");
        if (!on.matches("true|false")) {
            throw new IllegalArgumentException("on is \"" + on + "\"; it must be true or false.");
        }
        if (on.equals("false")) {
            traffic.stop();
            return done("Traffic is off. Its keys are being removed.");
        }
        scenarios.requireNoneRunning();
        traffic.start();
        return done("Traffic is on: two reads and two writes a second, for at most ten minutes.");
    }

    /** Starts a scenario. With the field {@code wait}, it waits for the user before each step. */
    @PostMapping("/scenarios/{name}")
    Object start(@PathVariable String name) throws IOException {
        String wait = fields().getOrDefault("wait", "false");
        traffic.stopAndWait(); // its writes would create hints that disturb the scenario
        return runResponse(name, scenarios.start(name, !wait.equals("false")));
    }

    /** Continues a waiting scenario with its next step. */
    @PostMapping("/scenarios/{name}/next")
    Object next(@PathVariable String name) {
        return runResponse(name, scenarios.next(name));
    }

    @PostMapping("/scenarios/{name}/abort")
    Object abort(@PathVariable String name) {
        return runResponse(name, scenarios.abort(name));
    }

    @DeleteMapping("/scenarios/{name}")
    Object stop(@PathVariable String name) {
        return abort(name);
    }

    private Object runResponse(String name, Object run) {
        return isForm() ? redirect("#scenario-" + name) : ResponseEntity.accepted().body(run);
    }

    /**
     * Returns the last run of a scenario as JSON, or its description if it has not run yet. With
     * {@code download}, browsers save the JSON as a file.
     */
    @GetMapping("/scenarios/{name}")
    ResponseEntity<Object> report(
            @PathVariable String name, @RequestParam(required = false) @Nullable String download) {
        ScenarioService.Entry entry = scenarios.find(name);
        BodyBuilder answer = ResponseEntity.ok().contentType(MediaType.APPLICATION_JSON);
        if (download != null) {
            answer.header(
                    HttpHeaders.CONTENT_DISPOSITION,
                    "attachment; filename=\"scenario-" + name + ".json\"");
        }
        return answer.body(Objects.requireNonNullElse(entry.last(), entry));
    }

    private boolean isForm() {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        return accept != null && accept.contains(MediaType.TEXT_HTML_VALUE);
    }

    private Map<String, String> fields() throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        request.getParameterMap().forEach((name, values) -> fields.put(name, values[0]));
        String type = request.getContentType();
        if (type != null && type.startsWith(MediaType.APPLICATION_JSON_VALUE)) {
            try {
                JsonMapper.shared()
                        .readTree(request.getInputStream())
                        .properties()
                        .forEach(field -> fields.put(field.getKey(), field.getValue().asString()));
            } catch (JacksonException e) {
                throw new IllegalArgumentException(
                        "The body is not a JSON object: " + e.getOriginalMessage() + ".", e);
            }
        }
        return fields;
    }

    /** Whether the request comes from a form without JavaScript and has not been confirmed yet. */
    private boolean mayAsk() {
        return isForm() && request.getParameter("confirm") == null;
    }

    /**
     * Returns a page that asks the user to confirm an action. Its button repeats the request with
     * the field {@code confirm}.
     */
    private ModelAndView ask(String after, String what, Map<String, String> fields) {
        return new ModelAndView(
                "confirm",
                Map.of("after", after, "action", what, "fields", fields, "home", home()));
    }

    /**
     * Returns the relative URL of the dashboard's main page. An absolute URL would be wrong behind
     * a proxy that serves the dashboard below another path.
     */
    private String home() {
        String path = UrlPathHelper.defaultInstance.getPathWithinApplication(request);
        return "../".repeat(StringUtils.countOccurrencesOf(path, "/") - 1);
    }

    private RedirectView redirect(String place) {
        RedirectView view = new RedirectView(home() + place);
        view.setStatusCode(HttpStatus.FOUND); // otherwise the server makes the URL absolute
        return view;
    }

    private Object done(String sentence) {
        return isForm()
                ? backToPage(new Notice(true, sentence))
                : ResponseEntity.ok(Map.of("done", true, "detail", sentence));
    }

    private RedirectView backToPage(Notice notice) {
        RequestContextUtils.getOutputFlashMap(request).put("notice", notice);
        boolean fromBigScreen = BigScreenController.PAGE.equals(request.getParameter("from"));
        return redirect(fromBigScreen ? BigScreenController.PAGE : "#nodes");
    }

    @ExceptionHandler({
        ControlException.class,
        IllegalArgumentException.class,
        IllegalStateException.class,
        NoSuchElementException.class
    })
    Object refused(RuntimeException refusal) {
        return isForm()
                ? backToPage(new Notice(false, String.valueOf(refusal.getMessage())))
                : ResponseEntity.of(ControlException.problem(refusal)).build();
    }
}
