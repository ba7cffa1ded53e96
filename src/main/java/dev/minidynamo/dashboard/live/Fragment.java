package dev.minidynamo.dashboard.live;

import org.springframework.util.ReflectionUtils;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A part of a page that is updated live, without a reload.
 *
 * <p>Thymeleaf renders equal fragments once for all pages, and the event stream of a page carries
 * only the fragments that have changed. In the browser, Idiomorph merges them into the page, so
 * that the focus and typed text stay. Charts and the long list of events travel in the same stream
 * as data, because each poll would change all of their HTML. The drawback of rendering on the
 * server is that the browser must open a new stream whenever a visitor chooses another key.
 *
 * @param id the id of its element, and its name in the template
 * @param model all data that the fragment shows, so that equal fragments have the same HTML. Each
 *     component of this record is a variable of the template
 */
public record Fragment(String template, String id, Record model) {

    /** Returns the variables with which a template shows these fragments. */
    public static Map<String, Object> variablesOf(List<Fragment> fragments) {
        Map<String, Object> variables = new HashMap<>();
        for (Fragment fragment : fragments) {
            for (RecordComponent component : fragment.model.getClass().getRecordComponents()) {
                Method accessor = component.getAccessor();
                ReflectionUtils.makeAccessible(accessor);
                variables.put(
                        component.getName(),
                        ReflectionUtils.invokeMethod(accessor, fragment.model));
            }
        }
        return variables;
    }
}
