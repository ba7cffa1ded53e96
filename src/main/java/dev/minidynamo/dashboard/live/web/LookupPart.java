package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.KeyVersions;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.RingGeometry;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/**
 * The part of the page that lists each node's version of the key on the ring. The versions come
 * from the latest snapshot. If it lacks the copy of a node, because the key has only just been
 * chosen, one node is asked to collect the versions from the others.
 */
@Component
class LookupPart {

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

    private final ConsoleService console;
    private final RecentAnswers<KeyVersions, KeyVersions> collected =
            new RecentAnswers<>(this::collect);

    LookupPart(ConsoleService console) {
        this.console = console;
    }

    /** Returns the fragment with the versions. Blocks if a node has to be asked for them. */
    Fragment now(Moment moment, ConsoleTarget target) {
        return at(moment, target, sampled -> Optional.of(collect(sampled))).orElseThrow();
    }

    /** Returns the versions for an open page, or nothing while the node is slow to answer. */
    Optional<Fragment> recent(Moment moment, ConsoleTarget target) {
        return at(moment, target, collected::to);
    }

    private static Optional<Fragment> at(
            Moment moment,
            ConsoleTarget target,
            Function<KeyVersions, Optional<KeyVersions>> complete) {
        KeyVersions sampled;
        try {
            if (target.encodedKey().text().isEmpty()) {
                return Optional.of(fragment(moment, null, ""));
            }
            sampled = KeyVersions.of(moment.snapshot(), target.encodedKey().key());
        } catch (IllegalArgumentException invalid) {
            return Optional.of(fragment(moment, null, String.valueOf(invalid.getMessage())));
        }
        return (sampled.hasUnknown() ? complete.apply(sampled) : Optional.of(sampled))
                .map(versions -> fragment(moment, versions, ""));
    }

    private KeyVersions collect(KeyVersions sampled) {
        try {
            return KeyVersions.of(sampled.key(), console.lookup(sampled.key()));
        } catch (IOException noAnswer) {
            return sampled; // its rows say which copies are unknown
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
