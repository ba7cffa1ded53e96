package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.dashboard.control.Notice;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.support.RequestContextUtils;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Keeps the consoles and the page Keys from changing the keys of a running scenario. A console's
 * read is refused too, because it would repair the old copies that the scenario is meant to show.
 */
@Component
class ScenarioKeyGuard implements HandlerInterceptor, WebMvcConfigurer {

    private static final String REFUSAL =
            "Nothing was sent, because the running scenario needs its keys unchanged. Wait for it"
                    + " or abort it.";

    private final ScenarioService scenarios;

    ScenarioKeyGuard(ScenarioService scenarios) {
        this.scenarios = scenarios;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/console", "/big-screen", "/keys");
    }

    @Override
    public boolean preHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler)
            throws IOException {
        if (!request.getMethod().equals("POST")
                || scenarios.activeRunner().filter(run -> concerns(request, run)).isEmpty()) {
            return true;
        }
        boolean loadsPage =
                request.getHeader("X-Fragment") == null
                        && String.valueOf(request.getHeader(HttpHeaders.ACCEPT))
                                .contains(MediaType.TEXT_HTML_VALUE);
        if (loadsPage) {
            RequestContextUtils.getOutputFlashMap(request)
                    .put("notice", new Notice(false, REFUSAL));
            RequestContextUtils.saveOutputFlashMap("./", request, response);
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader(HttpHeaders.LOCATION, "./");
        } else {
            response.setStatus(HttpServletResponse.SC_CONFLICT);
            response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
            JsonMapping.MAPPER.writeValue(
                    response.getOutputStream(),
                    Map.of("status", response.getStatus(), "detail", REFUSAL));
        }
        return false;
    }

    private static boolean concerns(HttpServletRequest request, ScenarioRunner run) {
        if (request.getParameter("deleteFolder") != null) {
            return run.usesFolder(Objects.requireNonNullElse(request.getParameter("prefix"), ""));
        }
        return Stream.of("key", "name")
                .map(request::getParameter)
                .anyMatch(key -> key != null && run.usesKey(key));
    }
}
