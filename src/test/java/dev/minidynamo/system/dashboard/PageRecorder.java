package dev.minidynamo.system.dashboard;

import com.microsoft.playwright.Page;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.dashboard.PageFrame;

import java.util.ArrayList;
import java.util.List;

/** Records every different frame that a browser paints of the page Live or Keys. */
final class PageRecorder {

    /** Takes a frame after the charts are drawn, unless the page marks its table as outdated. */
    private static final String SCRIPT =
            """
            (() => {
              const all = selector => [...document.querySelectorAll(selector)];
              const text = selector => document.querySelector(selector)?.textContent.trim();
              const column = ({ dataset: { node } }, i) => ({
                node, word: text(`#node-${node} .state b`), detail: text(`#node-${node} .detail`),
                cells: all(`#copies [data-node=${node}] .note, tbody .has[data-node=${node}]`).map(cell =>
                  cell.textContent.trim() + (cell.querySelector('progress')?.position < 1 ? ' short bar' : '')),
                hints: text(`.hints [data-node=${node}]`), lacks: text(`[data-figure="${node}.divergence"]`),
                charted: all('[data-chart=divergence] .u-value')[i + 1]?.textContent });
              let last, next;
              const take = () => {
                if (document.querySelector('[data-outdated]')) return;
                const frame = JSON.stringify({ headline: text('.lede'), columns: all('.node').map(column),
                  events: all('#events li').map(item => item.textContent.slice(9)) });
                if (frame !== last) recordFrame(last = frame);
              };
              import('/js/bus.js').then(({ on }) =>
                on('delta', () => queueMicrotask(() => {
                  cancelAnimationFrame(next);
                  next = requestAnimationFrame(take);
                })));
            })()\
            """;

    private final List<PageFrame> frames = new ArrayList<>();

    PageRecorder(Page page) {
        page.exposeFunction(
                "recordFrame",
                json ->
                        frames.add(
                                JsonMapping.MAPPER.readValue((String) json[0], PageFrame.class)));
        page.addInitScript(SCRIPT);
        page.evaluate(SCRIPT);
    }

    List<PageFrame> frames() {
        return List.copyOf(frames);
    }
}
