package dev.minidynamo.dashboard.live;

import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;
import org.thymeleaf.spring6.expression.ThymeleafEvaluationContext;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Renders fragments and caches their HTML. A fragment that has not changed is rendered only once,
 * however many pages show it.
 */
@Component
public final class FragmentRenderer {

    /**
     * The number of fragments whose HTML is cached. A page has at most thirty fragments, and few
     * differ between pages.
     */
    static final int MAX_KEPT = 128;

    private final ITemplateEngine engine;
    private final ApplicationContext beans;
    private final ConcurrentLruCache<Fragment, String> rendered =
            new ConcurrentLruCache<>(MAX_KEPT, this::render);

    FragmentRenderer(ITemplateEngine engine, ApplicationContext beans) {
        this.engine = engine;
        this.beans = beans;
    }

    /** Returns a map from the id of each fragment to its HTML, in the order of the list. */
    public Map<String, String> render(List<Fragment> fragments) {
        Map<String, String> html = new LinkedHashMap<>();
        fragments.forEach(fragment -> html.put(fragment.id(), rendered.get(fragment)));
        return html;
    }

    private String render(Fragment fragment) {
        Context context = new Context(Locale.ROOT, Fragment.variablesOf(List.of(fragment)));
        // Each rendering needs its own evaluation context, because Thymeleaf modifies it.
        ThymeleafEvaluationContext expressions = new ThymeleafEvaluationContext(beans, null);
        context.setVariable(
                ThymeleafEvaluationContext.THYMELEAF_EVALUATION_CONTEXT_CONTEXT_VARIABLE_NAME,
                expressions);
        return engine.process(fragment.template(), Set.of("%" + fragment.id()), context);
    }
}
