package dev.minidynamo.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.system.support.RealCluster;

import org.jsoup.Jsoup;
import org.jsoup.select.Elements;

import java.time.Duration;

/** A page of a real cluster, read without a browser. Each question loads it again. */
record PageHtml(RealCluster cluster, String path) {

    Elements select(String selector) {
        String html = cluster.send("GET", cluster.dashboardUrl() + path, null).body();
        return Jsoup.parse(html).select(selector);
    }

    /** Waits until the selected elements contain the text. */
    void says(String selector, String text) {
        await().atMost(Duration.ofSeconds(45))
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(() -> assertThat(select(selector).text()).contains(text));
    }
}
