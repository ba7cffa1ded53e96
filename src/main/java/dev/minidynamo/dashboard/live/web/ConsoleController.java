package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.bigscreen.ConsoleHistory;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleQuestion;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.dashboard.console.LastGet;
import dev.minidynamo.dashboard.console.LateAnswerTracker;
import dev.minidynamo.dashboard.question.QuestionDialog;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.ModelMap;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

import java.util.Map;

/** Carries out the requests of the console on the page Live. */
@Controller
class ConsoleController {

    private final ClusterPoller poller;
    private final ConsoleService console;
    private final ConsoleHistory history;
    private final LateAnswerTracker lateAnswers;
    private final LiveFragments fragments;
    private final LivePage page;

    ConsoleController(
            ClusterPoller poller,
            ConsoleService console,
            ConsoleHistory history,
            LateAnswerTracker lateAnswers,
            LiveFragments fragments,
            LivePage page) {
        this.poller = poller;
        this.console = console;
        this.history = history;
        this.lateAnswers = lateAnswers;
        this.fragments = fragments;
        this.page = page;
    }

    @PostMapping("/console")
    ModelAndView console(
            ConsoleTarget target,
            ConsoleFields.Entry entry,
            ConsoleFields.Kept kept,
            ConsoleFields.Condition condition,
            ConsoleFields.Confirmation confirmation,
            @RequestHeader(value = "X-Fragment", required = false) @Nullable String fragment,
            @RequestParam Map<String, String> sent,
            HttpServletRequest servletRequest,
            HttpServletResponse response) {
        ConsoleFields fields = new ConsoleFields(target, entry, kept, condition, confirmation);
        ModelMap answer =
                new ModelMap("filledKey", fields.hasFilledKey() ? confirmation.filledKey() : "");
        ConsoleQuestion question = ConsoleQuestion.about(fields, poller.snapshot());
        if (question != null && QuestionDialog.isAcceptedBy(servletRequest)) {
            return QuestionDialog.render(question.toQuestion(), response);
        }
        ConsoleForm form;
        if (question == null) {
            form = send(fields, answer);
        } else {
            form = fields.request(poller.snapshot());
            answer.addAttribute("question", question.toQuestion()).addAttribute("sent", sent);
        }
        if (fragment != null && question == null) {
            poller.pollSoon();
            return new ModelAndView("parts/console :: result", answer).addObject("form", form);
        }
        poller.look();
        return page.view(target, form, new LivePageQuery(sent.get("scenario"), null))
                .addAllObjects(answer);
    }

    /**
     * Sends the console's request, and adds its result to the model {@code answer}. Returns the
     * form that the console shows afterwards.
     */
    private ConsoleForm send(ConsoleFields fields, ModelMap answer) {
        try {
            ClusterSnapshot before = poller.snapshot();
            ConsoleForm form = fields.request(before);
            ConsoleResult result = console.run(form);
            if (fragments.choose(fields.target()) != null) {
                history.add(form, result, before, poller.snapshot());
            }
            long now = System.currentTimeMillis(); // the time of the answer
            answer.addAttribute("result", result)
                    .addAttribute("replicaAnswers", lateAnswers.add(form, result, now))
                    .addAttribute("lastGet", LastGet.after(form, result, poller.snapshot()))
                    .addAttribute("options", form.unusualOptions(poller.snapshot()))
                    .addAttribute("now", now);
            return form;
        } catch (IllegalArgumentException e) {
            answer.addAttribute("result", ConsoleResult.refused(String.valueOf(e.getMessage()), ""))
                    .addAttribute("unsent", true);
            return ConsoleFields.ofLink(fields.target(), fields.entry().value())
                    .request(poller.snapshot());
        }
    }
}
