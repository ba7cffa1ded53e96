package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.console.ConsoleService;

import org.springframework.stereotype.Controller;
import org.springframework.ui.ModelMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.ModelAndView;

import java.io.IOException;

/** The versions of the key on the ring. */
@Controller
class LookupPart {

    private final ConsoleService console;

    LookupPart(ConsoleService console) {
        this.console = console;
    }

    @GetMapping("/lookup")
    ModelAndView show(ConsoleFields fields) {
        return new ModelAndView("parts/lookup :: result", model(fields));
    }

    ModelMap model(ConsoleFields fields) {
        ModelMap model = new ModelMap();
        EncodedKey typed = fields.encodedKey();
        model.addAttribute("key", typed);
        if (!typed.text().isEmpty()) {
            try {
                model.addAttribute("lookup", console.lookup(typed));
            } catch (IOException e) {
                model.addAttribute("lookupProblem", e.getMessage());
            }
        }
        return model;
    }
}
