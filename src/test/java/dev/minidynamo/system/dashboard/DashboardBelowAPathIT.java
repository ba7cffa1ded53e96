package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.PathProxy;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The dashboard below a path: that of a proxy, or one of its own. */
class DashboardBelowAPathIT extends DashboardFixture {

    private PathProxy proxy;

    @BeforeEach
    void startProxy() throws IOException {
        proxy = new PathProxy(cluster.dashboardUrl());
    }

    @AfterEach
    void endProxy() {
        chromium.closePages();
        proxy.close();
    }

    @Test
    void behindAProxyThePageIsLiveAndAllItsPartsWork() {
        DashboardPage page =
                DashboardPage.live(chromium, proxy.url(), new Browser.NewContextOptions());
        assertThat(page.find("#ring svg").first().boundingBox().width)
                .as("the styles give the ring its size")
                .isBetween(200.0, 600.0);
        page.succeed("put", "behind", "a proxy");
        page.lookUp("behind");
        seen(page.cell("behind", "n2")).containsText("a proxy");
        page.find("#add-node").click();
        seen(page.find("#plan-result")).containsText("n4 will take");
        page.labelled("Kill n3").click();
        page.isIn("n3", "down");
        page.find("#heal").click();
        page.isIn("n3", "up");
        page.find("[data-nav=scenarios]").click();
        page.find("[data-scenario=tombstone]").click();
        seen(page.find("#scenario-tombstone")).isVisible();

        page.find("[data-nav=keys]").click();
        page.find("#key-list").getByText("behind").click();
        page.find("#key-value").fill("a path");
        page.find("#save").click();
        seen(page.find("#key .message")).hasText("Saved.");
        assertThat(page.page().waitForDownload(page.find("#export")::click).path())
                .content()
                .contains("a path");

        page.page().getByText("Lessons").first().click();
        page.page().getByText("N, R and W").click();
        seen(page.find("#count")).containsText("1 of ");
        page.find("[data-nav=live]").click();
        seen(page.find("#stream")).hasAttribute("data-state", "live");
    }

    @Test
    void behindAProxyFormsWithoutJavaScriptLeadBackToThePage() {
        DashboardPage page =
                new DashboardPage(
                        chromium.open(
                                proxy.url() + "/",
                                new Browser.NewContextOptions().setJavaScriptEnabled(false)));
        page.operate("put", "plain", "form");
        page.find("#everything").check();
        page.lookUp("plain");
        page.labelled("Kill n3").press("Enter");
        seen(page.find("#toasts")).containsText("n3 was killed");
        assertThat(page.page().url()).isEqualTo(proxy.url() + "/#nodes");
        cluster.await("n3 is seen down", () -> state().contains("2 of 3 nodes up"));
        page.find("#everything").check();
        page.labelled("Pause n2").press("Enter");
        seen(page.find("h1")).hasText("This stops all writes");
        page.page().getByText("Cancel").press("Enter");
        assertThat(page.page().url()).isEqualTo(proxy.url() + "/#nodes");
    }

    @Test
    void theDashboardCanHaveAPathOfItsOwn() throws IOException {
        RealFolder folder = RealFolder.create();
        List<Integer> ports = RealFolder.freePorts(2);
        folder.write("nodes.json", new ClusterPlan(1).nodesJson(Map.of("n1", ports.getLast())));
        RunningProgram program =
                HostedProgram.start(
                        List.of(
                                "--listen=127.0.0.1:" + ports.getFirst(),
                                "--config=" + folder.path().resolve("nodes.json"),
                                "--data-dir=" + folder.path().resolve("data")),
                        Map.of("SERVER_SERVLET_CONTEXT_PATH", "/lab"),
                        folder.path().resolve("log"));
        try {
            String address = "localhost:" + ports.getFirst() + "/lab";
            cluster.await(
                    "it is up", () -> folder.read("log").contains("Dashboard: http://" + address));
            DashboardPage page =
                    DashboardPage.live(
                            chromium, "http://" + address, new Browser.NewContextOptions());
            page.labelled("Kill n1").click();
            page.find("#confirm-yes").click();
            page.isIn("n1", "down");
        } finally {
            chromium.closePages();
            program.terminate();
            folder.remove();
        }
    }
}
