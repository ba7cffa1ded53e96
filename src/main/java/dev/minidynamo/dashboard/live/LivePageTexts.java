package dev.minidynamo.dashboard.live;

import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the field {@code values} in the JSON of the event stream. This field maps names such as
 * "n2.keys", which belong to the released API, to the texts that the page shows. A flag has the
 * text "true", or an empty text.
 */
public final class LivePageTexts {

    private final Map<String, String> values = new TreeMap<>();

    private LivePageTexts() {}

    public static Map<String, String> of(ClusterView cluster) {
        LivePageTexts texts = new LivePageTexts();
        texts.values.put("page", cluster.page());
        texts.values.put("mode", cluster.mode());
        texts.add(cluster.health());
        cluster.heads().forEach(texts::add);
        cluster.figures().forEach(texts::add);
        cluster.links().forEach(texts::add);
        return texts.values;
    }

    static Map<String, String> of(TrafficView traffic) {
        return Map.of(
                "traffic.on", String.valueOf(traffic.on()),
                "traffic.next", String.valueOf(!traffic.on()),
                "traffic.text", traffic.counts(),
                "traffic.succeeded", traffic.succeeded(),
                "traffic.failed", traffic.failed(),
                "traffic.state", traffic.state(),
                "traffic.failure", traffic.failure());
    }

    static String flag(boolean set) {
        return set ? "true" : "";
    }

    private void add(HealthView health) {
        values.put("health.headline", health.headline());
        values.put("health.headline-beside-bars", health.headlineBesideBars());
        values.put("health.sentence", health.sentence());
        values.put("health.announcement", health.announcement());
        values.put("health.level", health.level());
        values.put("health.nodesFile", health.nodesFile());
        values.put("faults", health.faults());
        values.put("split.confirm", flag(health.splitStopsWrites()));
    }

    private void add(NodeHead head) {
        String id = head.id() + ".";
        values.put(id + "condition", head.condition());
        values.put(id + "catching-up", flag(head.catchingUp()));
        values.put(id + "icon", head.icon());
        values.put(id + "word", head.word());
        values.put(id + "detail", head.detail());
        values.put(id + "detail-beside-bars", head.detailBesideBars());
        values.put(id + "asof", head.asOf());
        values.put(id + "stale", flag(head.stale()));
        values.put(id + "side", head.sideName());
        values.put(id + "divided", flag(head.divided()));
        values.put(id + "awaited", head.awaited());
        NodeHead.Controls can = head.controls();
        values.put(id + "confirm", flag(can.stopsWrites()));
        values.put(id + "no-kill", flag(!can.kill()));
        values.put(id + "no-pause", flag(!can.pause()));
        values.put(id + "no-resume", flag(!can.resume()));
        values.put(id + "no-restart", flag(!can.restart()));
        values.put(id + "no-remove", flag(!can.remove()));
    }

    private void add(NodeFigures figures) {
        String id = figures.node() + ".";
        values.put(id + "state", figures.state());
        values.put(id + "hint-count", figures.hintCount());
        figures.texts().forEach((figure, text) -> values.put(id + figure.key, text));
    }

    private void add(LinkView link) {
        String name = "link." + link.a().id() + "." + link.b().id();
        values.put(name, link.state());
        values.put(name + ".text", link.fault());
        values.put(name + ".confirm", flag(link.stopsWrites()));
        values.put(
                "link." + link.b().id() + "." + link.a().id() + ".confirm",
                flag(link.stopsWrites()));
    }
}
