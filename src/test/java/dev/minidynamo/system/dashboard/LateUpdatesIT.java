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
     * Delays the real stream and the real polls. {@code hold(kind)} keeps back the messages with
     * that name, or the responses to polls, until {@code release(kind)}. With {@code
     * fragmentsLater}, the fragments of a delta follow in a second delta, as they do when the
     * dashboard is busy.
     */
    private static final String SLOW_NETWORK =
            """
            const gates = {};
            window.hold = kind => void (gates[kind] = Promise.withResolvers());
            window.release = kind => gates[kind].resolve();
            window.isHolding = kind => gates[kind].reached === true;
            const pass = kind => {
              if (!gates[kind]) return;
              gates[kind].reached = true;
              return gates[kind].promise;
            };
            // The page paints in the next frame, and the recorder reads that in the frame after it.
            window.recorded = async () => {
              for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
            };

            window.EventSource = class extends EventSource {
              delivered = Promise.resolve();
              addEventListener(name, listener) {
                const deliver = body => this.delivered = this.delivered.then(async () => {
                  if (body.fragments) await pass(name);
                  await recorded();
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

            const realFetch = fetch;
            window.fetch = async (url, options) => {
              const response = await realFetch(url, options);
              if (!String(url).startsWith('events/state')) return response;
              const text = await response.text();
              await pass('poll');
              return new Response(text, { status: response.status });
            };
            """;

    /** Collects the times of the samples that deltas bring, and counts the snapshots. */
    private static final String WATCH_UPDATES =
            """
            async () => {
              const { on } = await import('/js/bus.js');
              window.sampleTimes = [];
              window.snapshots = 0;
              on('snapshot', () => snapshots++);
              on('delta', ({ sample }) => sample && sampleTimes.push(sample.t));
            }
            """;

    private static DashboardPage openWithSlowNetwork() {
        Page page =
                chromium.open(
                        cluster.dashboardUrl() + "/",
                        new Browser.NewContextOptions(),
                        fresh -> fresh.addInitScript(SLOW_NETWORK));
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        page.evaluate(WATCH_UPDATES);
        return new DashboardPage(page);
    }

    private static void awaitStream(DashboardPage live, String state) {
        seen(live.find("#stream")).hasAttribute("data-state", state);
    }

    private static void awaitTrue(DashboardPage live, String expression) {
        live.page().waitForCondition(() -> (Boolean) live.page().evaluate(expression));
    }

    /** Waits until the page has painted a sample that was taken after this call. */
    private static void awaitNewSample(DashboardPage live) {
        Object now = live.page().evaluate("Date.now()");
        awaitTrue(live, "sampleTimes.at(-1) > " + now);
        live.page().evaluate("recorded()");
    }

    private static void killN2(DashboardPage live) {
        live.labelled("Kill n2").click();
        live.isIn("n2", "down");
    }

    private static List<String> wordsOfN2(PageRecorder recorder) {
        return recorder.frames().stream()
                .map(frame -> frame.column("n2").orElseThrow().word())
                .toList();
    }

    private static void assertN2StaysDownAfterReleaseOf(String kind, DashboardPage live) {
        PageRecorder recorder = new PageRecorder(live.page());
        live.page().evaluate("kind => release(kind)", kind);
        awaitNewSample(live);

        recorder.frames().forEach(frame -> frame.check(Set.of()));
        assertThat(wordsOfN2(recorder)).containsOnly("down");
        awaitStream(live, "live");
    }

    @Test
    void theChartsAndTheEventsWaitForTheFragmentsOfTheirSample() {
        DashboardPage live = openWithSlowNetwork();
        live.page().evaluate("window.fragmentsLater = true");
        PageRecorder recorder = new PageRecorder(live.page());
        awaitNewSample(live);

        killN2(live);
        awaitNewSample(live);

        recorder.frames().forEach(frame -> frame.check(Set.of()));
        assertThat(wordsOfN2(recorder)).containsSubsequence("up", "down");
    }

    @Test
    void deltasThatArriveAfterAPollDoNotTakeThePageBack() {
        DashboardPage live = openWithSlowNetwork();
        live.page().evaluate("window.fragmentsLater = true");
        awaitNewSample(live);
        live.page().evaluate("hold('delta')");
        awaitStream(live, "polling");
        Object polled = live.page().evaluate("sampleTimes = [], Date.now()");
        killN2(live);

        assertN2StaysDownAfterReleaseOf("delta", live);
        assertThat(live.page().evaluate("polled => sampleTimes.filter(t => t < polled)", polled))
                .as("the samples from before the poll")
                .isEqualTo(List.of());
    }

    @Test
    void aSnapshotThatArrivesAfterAPollDoesNotTakeThePageBack() {
        DashboardPage live = openWithSlowNetwork();
        live.page().evaluate("hold('snapshot'), hold('delta')");
        awaitStream(live, "polling");
        live.page().evaluate("release('delta')");
        awaitTrue(live, "isHolding('snapshot')");
        killN2(live);

        assertN2StaysDownAfterReleaseOf("snapshot", live);
    }

    @Test
    void aPollThatArrivesAfterTheStreamHasResumedDoesNotTakeThePageBack() {
        DashboardPage live = openWithSlowNetwork();
        live.page().evaluate("hold('poll'), hold('delta')");
        awaitTrue(live, "isHolding('poll')");
        live.page().evaluate("release('delta')");
        killN2(live);

        assertN2StaysDownAfterReleaseOf("poll", live);
        assertThat(live.page().evaluate("snapshots")).as("polls that were shown").isEqualTo(0);
    }
}
