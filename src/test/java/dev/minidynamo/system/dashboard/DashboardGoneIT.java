package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tests an open page whose dashboard ends, and then starts again with another ring. No nodes run in
 * this test.
 */
class DashboardGoneIT {

    private final RealFolder folder = RealFolder.create();
    private final List<Integer> ports = RealFolder.freePorts(6);
    private final Chromium chromium = new Chromium();

    private RunningProgram console(int nodes) {
        Map<String, Integer> members = new TreeMap<>();
        for (int i = 1; i <= nodes; i++) {
            members.put("n" + i, ports.get(i));
        }
        folder.write("nodes.json", RealCluster.of(nodes).nodesJson(members));
        RunningProgram console =
                HostedProgram.start(
                        List.of(
                                "console",
                                "--config=" + folder.path().resolve("nodes.json"),
                                "--listen=127.0.0.1:" + ports.getFirst()),
                        folder.path().resolve("console.log"));
        await().atMost(Duration.ofSeconds(60)).until(this::listens);
        return console;
    }

    private boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.getFirst())) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    @AfterEach
    void end() throws IOException {
        chromium.close();
        folder.remove();
    }

    @Test
    void theHeadlineSaysAtOnceThatTheProgramIsGoneAndAnotherRingIsShownAtOnce() {
        RunningProgram console = console(3);
        try {
            Page page = chromium.open("http://127.0.0.1:" + ports.getFirst() + "/");
            seen(page.locator("#stream")).hasAttribute("data-state", "live");
            seen(page.locator(".disc")).hasCount(3);
            seen(page.locator("#gone")).isHidden();
            Page keys = chromium.open(page.url() + "keys");
            Page screen = chromium.open(page.url() + "big-screen");
            console.kill();
            seen(page.locator("#gone")).containsText("The dashboard does not answer");
            seen(page.locator("#headline")).isHidden();
            seen(page.locator("main")).hasCSS("filter", "grayscale(1)");
            seen(keys.locator("#key-list")).hasCSS("filter", "grayscale(1)");
            seen(screen.locator("main")).hasCSS("filter", "grayscale(1)");
            keys.close();
            screen.close();
            console = console(5);
            seen(page.locator(".disc")).hasCount(5);
            seen(page.locator("main")).hasCSS("filter", "none");
            seen(page.locator("#gone")).isHidden();
        } finally {
            console.terminate();
        }
    }
}
