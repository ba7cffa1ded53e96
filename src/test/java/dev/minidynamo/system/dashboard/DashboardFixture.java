package dev.minidynamo.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.SharedCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.http.HttpResponse;

/**
 * Provides three nodes with their dashboard, and a browser. The cluster is healed before each test.
 */
abstract class DashboardFixture {

    @RegisterExtension static final SharedCluster SHARED = new SharedCluster();

    static RealCluster cluster;
    static Chromium chromium;

    ClusterPlan plan() {
        return RealCluster.hosted(3);
    }

    @BeforeEach
    void theClusterIsWhole() {
        chromium = new Chromium();
        cluster = SHARED.healed(plan().flags("--ae-interval=1s"));
    }

    @AfterEach
    void thePageAskedNoOtherHostLoggedNoErrorAndKeptItsStream() {
        chromium.closePages();
        assertThat(chromium.foreignRequests()).isEmpty();
        assertThat(chromium.scriptErrors()).isEmpty();
        assertThat(chromium.brokenStreams()).isEmpty();
    }

    static DashboardPage live() {
        return live(new Browser.NewContextOptions());
    }

    static DashboardPage live(Browser.NewContextOptions options) {
        return DashboardPage.live(chromium, cluster.dashboardUrl(), options);
    }

    static HttpResponse<String> post(String path) {
        String url = cluster.dashboardUrl();
        return cluster.send("POST", url + path, "", "Origin", url);
    }

    static String state() {
        return cluster.send("GET", cluster.dashboardUrl() + "/events/state?page=live", null).body();
    }
}
