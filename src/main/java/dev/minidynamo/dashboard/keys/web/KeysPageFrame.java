package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.control.Notice;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.store.model.Cell;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.support.RequestContextUtils;
import org.springframework.web.servlet.view.RedirectView;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.UUID;

/** What all views of the page Keys have in common. */
@Component
class KeysPageFrame {

    private final EventStreamHub hub;
    private final Settings settings;

    /** Spring's proxy for the current request. */
    private final HttpServletRequest request;

    KeysPageFrame(EventStreamHub hub, Settings settings, HttpServletRequest request) {
        this.hub = hub;
        this.settings = settings;
        this.request = request;
    }

    Moment moment() {
        return hub.moment();
    }

    ModelAndView view(String template) {
        return view(template, moment());
    }

    /** Returns a view with the model attributes that all templates of the page share. */
    ModelAndView view(String template, Moment moment) {
        return new ModelAndView(template)
                .addObject("readOnly", settings.readOnly())
                .addObject("moment", moment)
                .addObject("health", moment.cluster().health())
                .addObject("heads", moment.cluster().heads())
                .addObject("config", moment.snapshot().config())
                .addObject("words", new DisplayFormat())
                .addObject("now", System.currentTimeMillis())
                .addObject("newJobId", UUID.randomUUID().toString());
    }

    /** Returns the address of the current request; see {@link KeysAddress#parse}. */
    KeysAddress address() {
        return KeysAddress.parse(request.getQueryString());
    }

    /** Redirects to a page, which shows the text once. */
    ModelAndView done(String target, boolean good, String text) {
        RequestContextUtils.getOutputFlashMap(request).put("notice", new Notice(good, text));
        return redirect(target);
    }

    /** Keeps the editor's checkbox for a conditional write ticked after the redirect. */
    void keepCondition() {
        RequestContextUtils.getOutputFlashMap(request).put("keepsCondition", true);
    }

    static ModelAndView redirect(String target) {
        RedirectView view = new RedirectView(target);
        view.setExposeModelAttributes(false);
        view.setStatusCode(HttpStatus.SEE_OTHER); // this also keeps the address relative
        return new ModelAndView(view);
    }

    /** Returns the bytes of a chosen file, or null if the form has none. */
    static @Nullable Body chosen(@Nullable Part file) throws IOException {
        if (file == null || !StringUtils.hasLength(file.getSubmittedFileName())) {
            return null;
        }
        try (InputStream in = file.getInputStream()) {
            return new Body(
                    Objects.requireNonNullElse(file.getContentType(), Cell.DEFAULT_CONTENT_TYPE),
                    in.readAllBytes());
        }
    }
}
