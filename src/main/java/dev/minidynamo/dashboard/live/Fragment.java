package dev.minidynamo.dashboard.live;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A part of a page that changes by itself.
 *
 * @param id the id of its element, and its name in the template
 * @param variables all that it shows, so equal fragments have the same HTML
 */
public record Fragment(String template, String id, Map<String, Object> variables) {

    /** Returns the variables with which a whole page shows these fragments. */
    public static Map<String, Object> variablesOf(List<Fragment> fragments) {
        Map<String, Object> all = new HashMap<>();
        fragments.forEach(fragment -> all.putAll(fragment.variables));
        return all;
    }
}
