package dev.minidynamo.dashboard.control.web;

import dev.minidynamo.dashboard.bigscreen.BigScreenController;
import dev.minidynamo.dashboard.control.ControlForms;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.control.Notice;
import dev.minidynamo.dashboard.process.ControlException;
import dev.minidynamo.dashboard.process.LinkFaultRequest;
import dev.minidynamo.dashboard.process.NodeProcessControl;
import dev.minidynamo.dashboard.scenario.ScenarioReport;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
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

import java.util.Map;
import java.util.regex.Pattern;

/**
 * The actions of {@link ControlController} for clients that ask for HTML, such as forms without
 * JavaScript. An action leads back to the page, which shows its result. An action that would stop
 * all writes first needs a confirmation.
 */
@Controller
@RequestMapping(path = "/control", produces = MediaType.TEXT_HTML_VALUE)
class ControlFormController {

    /** The addresses that the field {@code from} may have. */
    private static final Pattern ORIGINS =
            Pattern.compile(BigScreenController.PAGE + "|keys(\\?[\\w%&=.*-]*)?");

    private final ControlController actions;
    private final ControlService control;

    /** Spring's proxy for the current request. */
    private final HttpServletRequest request;

    ControlFormController(
            ControlController actions, ControlService control, HttpServletRequest request) {
        this.actions = actions;
        this.control = control;
        this.request = request;
    }

    @PostMapping("/nodes/{id}/{action}")
    ModelAndView act(@PathVariable String id, @PathVariable String action) {
        if (!isConfirmed() && control.stopsWrites(id, NodeProcessControl.Action.of(action))) {
            return confirmation("Without " + id, action + " " + id, Map.of("from", origin()));
        }
        return done(actions.act(id, action));
    }

    @PostMapping("/nodes/{id}/snapshot")
    ModelAndView snapshot(@PathVariable String id) {
        return done(actions.snapshot(id));
    }

    @PostMapping("/nodes/{id}/compact")
    ModelAndView compact(@PathVariable String id) {
        return done(actions.compact(id));
    }

    @PostMapping("/nodes")
    ModelAndView add(@FormOrJson ControlForms.NewNodes form) {
        return backToPage(new Notice(true, actions.add(form).detail()));
    }

    @PostMapping("/nodes/{id}/remove")
    ModelAndView remove(
            @PathVariable String id, @RequestParam(defaultValue = "false") boolean dead) {
        return done(actions.remove(id, dead));
    }

    @DeleteMapping("/nodes/{id}")
    ModelAndView deleteNode(
            @PathVariable String id, @RequestParam(defaultValue = "false") boolean dead) {
        return remove(id, dead);
    }

    @PostMapping("/links")
    ModelAndView injectLinkFault(
            @FormOrJson ControlForms.Link form, @RequestParam Map<String, String> fields) {
        LinkFaultRequest fault = form.fault();
        if (!isConfirmed() && control.stopsWrites(fault)) {
            String ends = fault.a() + " and " + fault.b();
            return confirmation("With no link between " + ends, "cut " + ends, fields);
        }
        return done(actions.injectLinkFault(form));
    }

    @PostMapping("/split")
    ModelAndView split() {
        if (!isConfirmed() && control.splitStopsWrites()) {
            return confirmation("With the network split", "split the network", Map.of());
        }
        return done(actions.split());
    }

    @PostMapping("/heal")
    ModelAndView heal() {
        return done(actions.heal());
    }

    @DeleteMapping("/links")
    ModelAndView deleteLinkFaults() {
        return heal();
    }

    @PostMapping("/samples")
    ModelAndView samples() {
        return done(actions.samples());
    }

    @PostMapping("/traffic")
    ModelAndView switchTraffic(@FormOrJson ControlForms.Traffic form) {
        return done(actions.switchTraffic(form));
    }

    @PostMapping("/scenarios/{name}")
    ModelAndView start(@PathVariable String name, @FormOrJson ControlForms.ScenarioStart form) {
        actions.start(name, form);
        return redirect("#scenario-" + name);
    }

    @PostMapping("/scenarios/{name}/next")
    ModelAndView next(@PathVariable String name) {
        actions.next(name);
        return redirect("#scenario-" + name);
    }

    @PostMapping("/scenarios/{name}/abort")
    ModelAndView abort(@PathVariable String name) {
        actions.abort(name);
        return redirect("#scenario-" + name);
    }

    @DeleteMapping("/scenarios/{name}")
    ModelAndView deleteRun(@PathVariable String name) {
        return abort(name);
    }

    /** The report is JSON for browsers too, but an unknown name leads back to the page. */
    @GetMapping("/scenarios/{name}")
    ResponseEntity<ScenarioReport> report(
            @PathVariable String name, @RequestParam(required = false) @Nullable String download) {
        return actions.report(name, download);
    }

    @ExceptionHandler({ControlException.class, IllegalArgumentException.class})
    ModelAndView refused(RuntimeException failure) {
        ControlException refusal = ControlController.refusalOrThrow(failure);
        return backToPage(new Notice(false, String.valueOf(refusal.getMessage())));
    }

    private boolean isConfirmed() {
        return request.getParameter("confirm") != null;
    }

    /** Returns a page whose button repeats the request with the field {@code confirm}. */
    private ModelAndView confirmation(String after, String action, Map<String, String> fields) {
        return new ModelAndView(
                "confirm",
                Map.of(
                        "after", after, "action", action, "fields", fields, "home", home(),
                        "origin", origin()));
    }

    private ModelAndView done(ControlController.Done result) {
        return backToPage(new Notice(true, result.detail()));
    }

    private ModelAndView backToPage(Notice notice) {
        RequestContextUtils.getOutputFlashMap(request).put("notice", notice);
        return redirect(origin());
    }

    /** Returns the page that has sent the form, relative to the main page. */
    private String origin() {
        String from = request.getParameter("from");
        return from != null && ORIGINS.matcher(from).matches() ? from : "#nodes";
    }

    private ModelAndView redirect(String target) {
        RedirectView view = new RedirectView(home() + target);
        view.setStatusCode(HttpStatus.FOUND); // otherwise the server makes the URL absolute
        return new ModelAndView(view);
    }

    /**
     * Returns the relative URL of the dashboard's main page. An absolute URL would be wrong behind
     * a proxy that serves the dashboard below another path.
     */
    private String home() {
        String path = UrlPathHelper.defaultInstance.getPathWithinApplication(request);
        return "../".repeat(StringUtils.countOccurrencesOf(path, "/") - 1);
    }
}
