package dev.minidynamo.teaching.web.replay;

import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Tells all pages whether there is anything to replay. Only then do they offer it. */
@ControllerAdvice
class ReplayAvailabilityAdvice {

    private final ReplayNotesPoller notes;

    ReplayAvailabilityAdvice(ReplayNotesPoller notes) {
        this.notes = notes;
    }

    @ModelAttribute
    void replays(Model model) {
        model.addAttribute("replays", notes.mayHaveNotes());
    }
}
