package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.KeyVersions;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.RingGeometry;

import org.jspecify.annotations.Nullable;

/** The part of the page that lists each node's version of the key on the ring. */
final class LookupPart {

    private static final DisplayFormat WORDS = new DisplayFormat();

    /**
     * The model of the fragment. If there is no valid key, {@code lookup} is null and {@code
     * lookupProblem} says why.
     */
    record Lookup(
            @Nullable KeyVersions lookup,
            String lookupProblem,
            RingGeometry ring,
            DisplayFormat words) {}

    private LookupPart() {}

    static Fragment at(Moment moment, ConsoleTarget target) {
        try {
            EncodedKey key = target.encodedKey();
            return fragment(
                    moment,
                    key.text().isEmpty() ? null : KeyVersions.of(moment.snapshot(), key.key()),
                    "");
        } catch (IllegalArgumentException invalid) {
            return fragment(moment, null, String.valueOf(invalid.getMessage()));
        }
    }

    private static Fragment fragment(
            Moment moment, @Nullable KeyVersions versions, String problem) {
        return new Fragment(
                "parts/lookup",
                "lookup-result",
                new Lookup(versions, problem, moment.cluster().ring(), WORDS));
    }
}
