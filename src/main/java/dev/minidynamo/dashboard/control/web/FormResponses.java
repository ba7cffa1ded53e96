package dev.minidynamo.dashboard.control.web;

import dev.minidynamo.api.ControlResult;
import dev.minidynamo.dashboard.bigscreen.BigScreenController;
import dev.minidynamo.dashboard.control.Notice;
import dev.minidynamo.dashboard.question.Question;
import dev.minidynamo.dashboard.question.QuestionDialog;
import dev.minidynamo.dashboard.scenario.ScenarioReport;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpResponse;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;
import org.springframework.web.servlet.support.RequestContextUtils;
import org.springframework.web.util.UrlPathHelper;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The results of {@link ControlController} for clients that ask for HTML, such as forms without
 * JavaScript. An action leads back to the page, which shows its result. An action that would stop
 * all writes or end a scenario first needs a confirmation.
 */
@ControllerAdvice(assignableTypes = ControlController.class)
class FormResponses implements ResponseBodyAdvice<Object> {

    /** The pages to which a form may return, which it names in its field {@code from}. */
    private static final Pattern ORIGINS =
            Pattern.compile(BigScreenController.PAGE + "(\\?show=ring)?|keys(\\?[\\w%&=.*-]*)?");

    /** Spring's proxy for the current request. */
    private final HttpServletRequest request;

    FormResponses(HttpServletRequest request) {
        this.request = request;
    }

    @Override
    public boolean supports(
            MethodParameter result, Class<? extends HttpMessageConverter<?>> converter) {
        return ControlContentNegotiation.acceptsHtml(request);
    }

    /** Replaces the JSON by a redirect. Only a request for a report still gets its JSON. */
    @Override
    public @Nullable Object beforeBodyWrite(
            @Nullable Object body,
            MethodParameter result,
            MediaType type,
            Class<? extends HttpMessageConverter<?>> converter,
            ServerHttpRequest sent,
            ServerHttpResponse response) {
        boolean reads = List.of(HttpMethod.GET, HttpMethod.HEAD).contains(sent.getMethod());
        String target =
                switch (body) {
                    case ControlResult done -> backToPage(true, done.detail());
                    case ProblemDetail refusal ->
                            backToPage(false, String.valueOf(refusal.getDetail()));
                    case ScenarioReport report when !reads -> pageOf(report);
                    case null, default -> null;
                };
        if (target == null) {
            return body;
        }
        String location = home() + target;
        RequestContextUtils.saveOutputFlashMap(
                location, request, ((ServletServerHttpResponse) response).getServletResponse());
        response.setStatusCode(HttpStatus.FOUND);
        response.getHeaders().set(HttpHeaders.LOCATION, location);
        response.getHeaders().remove(HttpHeaders.CONTENT_TYPE);
        return null;
    }

    /** Whether the request comes from a page, and the user has not confirmed it yet. */
    boolean isUnconfirmed() {
        return (ControlContentNegotiation.acceptsHtml(request)
                        || QuestionDialog.isAcceptedBy(request))
                && request.getParameter("confirm") == null;
    }

    private String pageOf(ScenarioReport report) {
        String page = origin().startsWith(BigScreenController.PAGE) ? origin() : "";
        return page + (page.contains("?") ? "&" : "?") + "scenario=" + report.scenarioName();
    }

    /**
     * Returns a page whose button repeats the request with the field {@code confirm}. A page's
     * script gets only a dialog.
     */
    ModelAndView confirmation(Question question, HttpServletResponse response) {
        if (QuestionDialog.isAcceptedBy(request)) {
            return QuestionDialog.render(question, response);
        }
        Map<String, String> fields = ControlFields.ofQueryAndForm(request);
        fields.computeIfPresent("from", (_, _) -> origin());
        return new ModelAndView("confirm")
                .addObject("question", question)
                .addObject("fields", fields)
                .addObject("home", home())
                .addObject("origin", origin());
    }

    /** Keeps a result for the page that has sent the form, and returns the address of that page. */
    private String backToPage(boolean good, String text) {
        RequestContextUtils.getOutputFlashMap(request).put("notice", new Notice(good, text));
        return origin();
    }

    /** Returns the page that has sent the form, relative to the main page. */
    private String origin() {
        String from = request.getParameter("from");
        return from != null && ORIGINS.matcher(from).matches() ? from : "#nodes";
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
