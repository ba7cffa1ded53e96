package dev.minidynamo.teaching.web.lessons;

import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.teaching.SimulationRecordingFactory;
import dev.minidynamo.teaching.StaleReadOdds;
import dev.minidynamo.teaching.exercises.PuzzleCatalog;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.lessons.LessonCatalog;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.FaultGroup;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.server.ResponseStatusException;

import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Serves the lessons page, on which users step through recordings of a simulated cluster, and makes
 * these recordings.
 */
@Controller
public class LessonsController {

    /** Limits the number of concurrent requests for recordings, because each blocks a thread. */
    private final Semaphore permits = new Semaphore(8);

    /**
     * Whether the build for browsers is included, which runs the rules that visitors write. It is
     * in the packaged program, but not among the compiled classes alone.
     */
    private final boolean rules =
            LessonsController.class.getResource("/static/js/simulate/program.wasm") != null;

    private final boolean live;

    LessonsController(ObjectProvider<ProcessSupervisor> supervisor) {
        live = supervisor.getIfAvailable() != null;
    }

    /**
     * Serves the lessons page. The parameters of its URL decide whether the browser shows the list
     * of lessons or the player.
     */
    @GetMapping("/simulate")
    String page(Model model) {
        model.addAllAttributes(contents());
        model.addAttribute("live", live).addAttribute("home", live ? "./" : null);
        if (rules) {
            model.addAttribute("rules", RuleExercise.values());
        }
        return "simulate";
    }

    public static Map<String, Object> contents() {
        return Map.of(
                "lessons",
                LessonCatalog.ALL,
                "puzzles",
                PuzzleCatalog.ALL,
                "faults",
                FaultGroup.values(),
                "parts",
                OptionalStoreFeature.values());
    }

    @GetMapping("/simulate/recording")
    @ResponseBody
    Recording recording(@RequestParam MultiValueMap<String, String> query) {
        return withPermit(() -> SimulationRecordingFactory.recording(query));
    }

    /**
     * Returns the number of stale reads in one part of many simulated runs, by the time between the
     * write and the read.
     */
    @GetMapping("/simulate/odds")
    @ResponseBody
    StaleReadOdds odds(@RequestParam MultiValueMap<String, String> query) {
        return withPermit(() -> StaleReadOdds.of(query));
    }

    private <T> T withPermit(Supplier<T> task) {
        if (!permits.tryAcquire()) {
            ErrorResponseException busy =
                    new ErrorResponseException(HttpStatus.SERVICE_UNAVAILABLE);
            busy.setDetail("Too many recordings are being made; try again in a second.");
            busy.getHeaders().set("Retry-After", "1");
            throw busy;
        }
        try {
            synchronized (this) { // one simulation at a time, because each needs a whole processor
                return task.get();
            }
        } catch (NoSuchElementException e) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, e.getMessage(), e);
        } finally {
            permits.release();
        }
    }
}
