package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.request;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;

import jakarta.servlet.Filter;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.MvcResult;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Tests the event stream with a page that reads only when the test allows it. */
class EventStreamHubTest {

    private static final int MANY = 4 * EventStreamHub.MAX_QUEUED_EVENTS;

    private static final int TIMEOUT_SECONDS = 30;

    private final Thread tester = Thread.currentThread();
    private final CountDownLatch writing = new CountDownLatch(1);
    private final CountDownLatch reading = new CountDownLatch(1);
    private final ClusterConfig config = SampleSnapshots.cluster(3);
    private final ProcessSupervisor supervisor =
            ProcessSupervisor.ofAgents(config, new NodeClient(null, null, null));
    private final EventTimeline timeline = new EventTimeline(supervisor);
    private final NodeClient http = new NodeClient(null, null, null);
    private final ClusterPoller poller = new ClusterPoller(config, supervisor, http);
    private final EventStreamHub hub =
            new EventStreamHub(poller, timeline, new TrafficGenerator(poller, http, supervisor));

    private EventStreamHub.PageView view =
            moment -> Map.of("word", moment.cluster().head("n1").word());

    /** Blocks the writes of the stream's thread until the test lets the page read. */
    private final class Held extends ServletOutputStream {

        private final ServletOutputStream out;

        Held(ServletOutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int oneByte) throws IOException {
            if (!Thread.currentThread().equals(tester)) {
                writing.countDown();
                awaitReading();
            }
            out.write(oneByte);
        }

        private void awaitReading() throws IOException {
            try {
                if (!reading.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException("the page has not read");
                }
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {}
    }

    /** Serves a page whose only fragment shows the word for n1. */
    @RestController
    class PageWithFragment {

        @GetMapping("/events")
        SseEmitter events() {
            return hub.connect(view);
        }
    }

    private MvcResult connected() throws Exception {
        Filter slow =
                (request, response, chain) ->
                        chain.doFilter(
                                request,
                                new HttpServletResponseWrapper((HttpServletResponse) response) {
                                    @Override
                                    public ServletOutputStream getOutputStream()
                                            throws IOException {
                                        return new Held(super.getOutputStream());
                                    }
                                });
        return MockMvcBuilders.standaloneSetup(new PageWithFragment())
                .addFilters(slow)
                .build()
                .perform(get("/events"))
                .andExpect(request().asyncStarted())
                .andReturn();
    }

    private static String received(MvcResult page) throws IOException {
        return page.getResponse().getContentAsString();
    }

    @Test
    void aPageThatFallsBehindGetsTheWholeStateAndStaysConnected() throws Exception {
        MvcResult page = connected();
        for (int i = 0; i < MANY; i++) {
            timeline.add("n1", "hints", "hint stored", "event " + i);
        }
        reading.countDown();

        await().until(() -> received(page).contains("event " + (MANY - 1)));
        assertThat(Pattern.compile("event:snapshot").matcher(received(page)).results()).hasSize(2);
        timeline.add("n1", "hints", "hint stored", "one more");
        await().until(() -> received(page).contains("one more"));
    }

    @Test
    void theWholeStateHasItsFragmentsEvenIfANewerUpdateIsWaiting() throws Exception {
        MvcResult page = connected();
        await().until(() -> writing.getCount() == 0 || received(page).contains("event:snapshot"));
        for (int i = 0; i < EventStreamHub.MAX_QUEUED_EVENTS + 10; i++) {
            hub.showAction("n1", "action " + i);
        }
        hub.showAction("n1", "the last action");
        reading.countDown();

        await().until(() -> received(page).contains("{\"word\":\"the last action\"}"));
        assertThat(received(page).lines().filter(line -> line.contains("\"samples\"")))
                .hasSize(2)
                .allMatch(wholeState -> wholeState.contains("\"fragments\""));
    }

    @Test
    void everyStreamEndsAtOnceWhenTheDashboardStops() throws Exception {
        MvcResult page = connected();
        reading.countDown();
        await().until(() -> received(page).contains("event:snapshot"));

        hub.closeStreams();

        assertThat(page.getAsyncResult(5_000)).isNull();
    }

    @Test
    void aBugInAFragmentEndsTheStreamSoThatThePageReconnects() throws Exception {
        view =
                _ -> {
                    throw new IllegalStateException("a bug");
                };

        assertThat(connected().getAsyncResult(TIMEOUT_SECONDS * 1_000L)).isNull();
    }

    /** By these fields, {@code stream.js} notices new members, and a new dashboard. */
    @Test
    void theWholeStateAndEachUpdateIdentifyThePage() throws Exception {
        MvcResult page = connected();
        reading.countDown();
        hub.showAction("n1", "an action");

        await().until(() -> received(page).matches("(?s).*an action.*\n\n"));
        List<String> data =
                received(page).lines().filter(line -> line.startsWith("data:")).toList();
        assertThat(data.getFirst()).contains("\"started\":\"" + hub.moment().startedMillis());
        assertThat(data)
                .hasSize(2)
                .allMatch(line -> line.contains("\"page\":\"" + hub.moment().cluster().page()));
    }
}
