package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.HintPage;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.store.model.Key;

import org.springframework.stereotype.Controller;
import org.springframework.ui.ModelMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.ModelAndView;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The list of the hints that one node keeps for another. */
@Controller
class HintListPart {

    /** A page of the hints that the node {@code keeper} keeps for the node {@code target}. */
    record Query(String keeper, String target, String from) {

        Query {
            keeper = Objects.requireNonNullElse(keeper, "");
            target = Objects.requireNonNullElse(target, "");
            from = Objects.requireNonNullElse(from, "0");
        }
    }

    /** One line of the list of hints. */
    public record ListedHint(EncodedKey key, List<ValueLabel> values, long writtenMillis) {

        static ListedHint of(HintPage.Entry hint) {
            return new ListedHint(
                    EncodedKey.of(Key.of(hint.key())),
                    ValueLabel.of(hint.cell()),
                    hint.cell().version().wallMillis());
        }
    }

    private final ConsoleService console;

    HintListPart(ConsoleService console) {
        this.console = console;
    }

    @GetMapping("/hints")
    ModelAndView show(Query query) {
        return new ModelAndView("parts/hints :: result", model(query));
    }

    ModelMap model(Query query) {
        ModelMap model = new ModelMap();
        String keeper = query.keeper();
        String target = query.target();
        if (!keeper.isEmpty()) {
            model.addAttribute("keeper", keeper)
                    .addAttribute("target", target)
                    .addAttribute("from", query.from());
            try {
                HintPage page = console.listHints(keeper, target, query.from());
                model.addAttribute(
                                "hints",
                                page.hints().stream()
                                        .map(ListedHint::of)
                                        .sorted(
                                                Comparator.comparingLong(ListedHint::writtenMillis)
                                                        .reversed())
                                        .toList())
                        .addAttribute("nextHints", page.cursor());
            } catch (IOException e) {
                model.addAttribute("hintsProblem", e.getMessage());
            }
        }
        return model;
    }
}
