package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Moment;

import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Adds what the templates of all parts of the page Live may use. */
@ControllerAdvice(basePackageClasses = LiveModelAdvice.class)
class LiveModelAdvice {

    private final EventStreamHub hub;
    private final Settings settings;

    LiveModelAdvice(EventStreamHub hub, Settings settings) {
        this.hub = hub;
        this.settings = settings;
    }

    @ModelAttribute
    void addTo(Model model) {
        Moment moment = hub.moment();
        model.addAttribute("words", new DisplayFormat())
                .addAttribute("now", System.currentTimeMillis())
                .addAttribute("config", moment.snapshot().config())
                .addAttribute("ring", moment.cluster().ring())
                .addAttribute("readOnly", settings.readOnly());
    }
}
