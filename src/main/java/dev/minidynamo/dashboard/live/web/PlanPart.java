package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.process.ControlException;

import org.springframework.stereotype.Controller;
import org.springframework.ui.ModelMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.ModelAndView;

import java.util.Objects;

/** The preview of a change of the ring. */
@Controller
class PlanPart {

    /** A change of the ring to preview: one more node, or the removal of the named one. */
    record Query(String add, String remove) {

        Query {
            add = Objects.requireNonNullElse(add, "");
            remove = Objects.requireNonNullElse(remove, "");
        }
    }

    private final ControlService control;

    PlanPart(ControlService control) {
        this.control = control;
    }

    @GetMapping("/plan")
    ModelAndView show(Query query) {
        return new ModelAndView("parts/plan :: result", model(query));
    }

    ModelMap model(Query query) {
        ModelMap model = new ModelMap();
        String leaving = query.remove();
        try {
            if (!query.add().isEmpty()) {
                model.addAttribute("plan", control.planToAdd());
            } else if (!leaving.isEmpty()) {
                model.addAttribute("plan", control.planToRemove(leaving));
            }
        } catch (ControlException e) {
            model.addAttribute("planProblem", e.getMessage());
        }
        return model;
    }
}
