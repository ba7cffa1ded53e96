package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.KeyVersions;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.RingGeometry;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.ModelAndView;

/** The versions of the key on the ring. */
@Controller
class LookupPart {

    private static final DisplayFormat WORDS = new DisplayFormat();

    /** {@code lookup} is null without a valid key, and {@code lookupProblem} then says why. */
    record Lookup(
            @Nullable KeyVersions lookup,
            String lookupProblem,
            RingGeometry ring,
            DisplayFormat words) {}

    private final ClusterPoller poller;
    private final EventStreamHub hub;

    LookupPart(ClusterPoller poller, EventStreamHub hub) {
        this.poller = poller;
        this.hub = hub;
    }

    @GetMapping("/lookup")
    ModelAndView show(ConsoleFields fields) {
        try {
            poller.choose(fields.encodedKey().key());
            poller.look();
        } catch (IllegalArgumentException noKey) {
            // The fragment says what is wrong with the key.
        }
        return at(hub.moment(), fields).view();
    }

    static Fragment at(Moment moment, ConsoleFields fields) {
        KeyVersions versions = null;
        String problem = "";
        try {
            if (!fields.encodedKey().text().isEmpty()) {
                versions = KeyVersions.of(moment.snapshot(), fields.encodedKey().key());
            }
        } catch (IllegalArgumentException invalid) {
            problem = String.valueOf(invalid.getMessage());
        }
        return new Fragment(
                "parts/lookup",
                "lookup-result",
                new Lookup(versions, problem, moment.cluster().ring(), WORDS));
    }
}
