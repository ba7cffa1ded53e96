package dev.minidynamo.teaching.web.replay;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.replay.Replay;
import dev.minidynamo.teaching.replay.ReplayBuilder;
import dev.minidynamo.teaching.web.replay.ReplayCache.Origin;

import org.jspecify.annotations.Nullable;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.view.RedirectView;

/** Makes replays of the last minutes, and serves them to the player of the lessons. */
@Controller
final class ReplayController {

    /** How far a replay can reach into the past. The archive keeps notes for the same time. */
    private static final long MAX_MILLIS = 180_000;

    private final ReplayNotesPoller notes;
    private final ClusterPoller poller;
    private final ReplayCache cache = new ReplayCache();

    ReplayController(ReplayNotesPoller notes, ClusterPoller poller) {
        this.notes = notes;
        this.poller = poller;
    }

    /**
     * Makes a replay and opens it in the player.
     *
     * @param target can have a key, as {@code key} and {@code keyEncoded}
     * @param from the time at which the replay begins, in milliseconds since 1970
     * @param to the time at which it ends
     * @param at opens the replay at the last request before this time, and not at the latest fault
     * @param fault opens the replay at the last fault before this time, and not at a later one
     */
    @GetMapping("/replay")
    RedirectView replay(
            ConsoleTarget target,
            @RequestParam(defaultValue = "0") long from,
            @RequestParam(required = false) @Nullable Long to,
            @RequestParam(defaultValue = "0") long at,
            @RequestParam(required = false) @Nullable Long fault) {
        Key key = key(target.encodedKey());
        long end = to == null ? Long.MAX_VALUE : to;
        Replay replay = create(key, from, end, at, fault == null ? end : fault);
        int step = at == 0 ? replay.latestFaultStep() : replay.requestAt(at);
        return show(replay, new Origin(key, from, at, replay.lastStepMillis()), step);
    }

    /** Makes a replay again with what has happened since, and opens it where the old one ended. */
    @GetMapping(path = "/replay", params = "again")
    RedirectView recreate(@RequestParam long again) {
        Origin old = cached(again).origin();
        Replay replay =
                create(
                        old.key(),
                        old.fromMillis(),
                        Long.MAX_VALUE,
                        old.requestMillis(),
                        Long.MAX_VALUE);
        Origin origin =
                new Origin(
                        old.key(), old.fromMillis(), old.requestMillis(), replay.lastStepMillis());
        return show(replay, origin, replay.stepAt(old.lastStepMillis()));
    }

    private Replay create(
            @Nullable Key key, long fromMillis, long toMillis, long atMillis, long faultMillis) {
        long now = System.currentTimeMillis();
        long first = Math.max(fromMillis, now - MAX_MILLIS);
        long last = Math.min(toMillis, now);
        long request = Math.clamp(atMillis, 0, now) * 1_000 + 999;
        long fault = Math.min(Math.max(faultMillis, 0), last);
        ReplayBuilder.Choice choice =
                new ReplayBuilder.Choice(key, first * 1_000, last * 1_000, request, fault * 1_000);
        notes.readAll();
        synchronized (
                this) { // one at a time, because each needs a processor and a copy of all notes
            return ReplayBuilder.of(notes.collected(), choice, poller.ring().members());
        }
    }

    private RedirectView show(Replay replay, Origin origin, int step) {
        long number = cache.add(replay, origin);
        RedirectView view = new RedirectView("simulate?replay=" + number + "&step=" + step);
        view.setStatusCode(HttpStatus.FOUND); // otherwise the server makes the URL absolute
        return view;
    }

    private static @Nullable Key key(EncodedKey typed) {
        try {
            return typed.text().isEmpty() ? null : typed.key();
        } catch (IllegalArgumentException e) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, e.getMessage(), e);
        }
    }

    @GetMapping("/simulate/replay")
    ResponseEntity<Resource> kept(@RequestParam long replay) {
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .body(new InputStreamResource(cached(replay).json()));
    }

    private ReplayCache.CachedReplay cached(long number) {
        ReplayCache.CachedReplay cached = cache.find(number);
        if (cached == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND,
                    "This replay no longer exists. The dashboard keeps the latest ones until it"
                            + " ends; to keep one for longer, save it as a file.");
        }
        return cached;
    }
}
