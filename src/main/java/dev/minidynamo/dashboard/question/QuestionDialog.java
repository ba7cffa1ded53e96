package dev.minidynamo.dashboard.question;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.servlet.ModelAndView;

/**
 * Answers the request of a page's script with a {@link Question}, as a rendered dialog that {@code
 * question.js} shows. A form without JavaScript gets a whole page with the question instead.
 */
public final class QuestionDialog {

    /** Marks a request whose sender can show a dialog, and a response that is a dialog. */
    private static final String HEADER = "X-Ask-First";

    private QuestionDialog() {}

    public static boolean isAcceptedBy(HttpServletRequest request) {
        return request.getHeader(HEADER) != null;
    }

    public static ModelAndView render(Question question, HttpServletResponse response) {
        response.setHeader(HEADER, "true");
        return new ModelAndView("parts/dialogs :: question", "question", question);
    }
}
