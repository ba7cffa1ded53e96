package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

/** The page shows one moment of the cluster, even if its updates arrive late. */
class LateUpdatesIT extends DashboardFixture {

    /**
     * Delivers each message of the real stream in an animation frame of its own. Messages wait
     * until the promise {@code gate} is resolved. With {@code fragmentsLater}, the fragments of an
     * update follow in a second update, as they do when the dashboard is busy.
     */
    private static final String SLOW_STREAM =
            """
            window.EventSource = class extends EventSource {
              delivered = Promise.resolve();
              addEventListener(name, listener) {
                const deliver = body => this.delivered = this.delivered.then(async () => {
                  await window.gate;
                  for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
                  if (this.readyState !== this.CLOSED) listener({ data: JSON.stringify(body) });
                });
                super.addEventListener(name, ({ data }) => {
                  const body = JSON.parse(data);
                  if (name !== 'delta' || !window.fragmentsLater) return deliver(body);
                  deliver({ ...body, fragments: undefined });
                  deliver({ values: {}, fragments: body.fragments });
                });
              }
            };
            """;

    /** Waits until the page has painted a sample that was taken after this call. */
    private static final String AWAIT_NEW_SAMPLE =
            """
            async () => {
              const now = Date.now();
              const { on } = await import('/js/bus.js');
              await new Promise(shown => on('delta', ({ sample }) => sample?.t > now && shown()));
              for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
            }
            """;

    private static DashboardPage openWithSlowStream() {
        Page page =
                chromium.open(
                        cluster.dashboardUrl() + "/",
                        new Browser.NewContextOptions(),
                        fresh -> fresh.addInitScript(SLOW_STREAM));
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        return new DashboardPage(page);
    }

    private static List<String> checkedWordsOfN2(PageRecorder recorder) {
        recorder.frames().forEach(frame -> frame.check(Set.of()));
        return recorder.frames().stream()
                .map(frame -> frame.column("n2").orElseThrow().word())
                .toList();
    }

    private static void awaitNewSample(DashboardPage live) {
        live.page().evaluate(AWAIT_NEW_SAMPLE);
    }

    @Test
    void theChartsAndTheEventsWaitForTheFragmentsOfTheirSample() {
        DashboardPage live = openWithSlowStream();
        live.page().evaluate("window.fragmentsLater = true");
        PageRecorder recorder = new PageRecorder(live.page());
        awaitNewSample(live);

        live.labelled("Kill n2").click();
        live.isIn("n2", "down");
        awaitNewSample(live);

        assertThat(checkedWordsOfN2(recorder)).containsSubsequence("up", "down");
    }

    @Test
    void updatesThatArriveAfterAPollDoNotTakeThePageBack() {
        DashboardPage live = openWithSlowStream();
        live.page().evaluate("void (window.gate = new Promise(open => window.openGate = open))");
        seen(live.find("#stream")).hasAttribute("data-state", "polling");
        live.labelled("Kill n2").click();
        live.isIn("n2", "down");

        PageRecorder recorder = new PageRecorder(live.page());
        live.page().evaluate("openGate()");
        awaitNewSample(live);

        assertThat(checkedWordsOfN2(recorder)).containsOnly("down");
        seen(live.find("#stream")).hasAttribute("data-state", "live");
    }
}
