package dev.minidynamo.figures;

import dev.minidynamo.cli.bench.ZipfianDistribution;
import dev.minidynamo.figures.PeerProtocol.Connection;
import dev.minidynamo.system.support.KeyFile;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The same load for any store: 64 clients, each with one request at a time to one of the ports. */
record PeerLoad(PeerProtocol protocol, List<Integer> ports) {

    private static final int CLIENTS = 64;
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 100;
    private static final int LIST_KEYS = 20;
    private static final ZipfianDistribution POPULARITY = new ZipfianDistribution(KEYS);

    // By default, the JDK keeps only five connections open.
    static {
        System.setProperty("http.maxConnections", "" + CLIENTS);
    }

    record Speed(double perSecond, double p99Millis) {}

    private interface Work {
        void run(Connection connection) throws IOException;
    }

    void storeAllKeys() throws Exception {
        AtomicLong next = new AtomicLong();
        inAllClients(connection -> {
            for (long key = next.getAndIncrement(); key < KEYS; key = next.getAndIncrement()) {
                connection.write(name(key), newValue());
            }
        });
    }

    Speed measure(boolean writes, int seconds) throws Exception {
        return measure(
                seconds,
                connection -> {
                    String key = name(POPULARITY.scrambled(ThreadLocalRandom.current()));
                    if (writes) {
                        connection.write(key, newValue());
                    } else {
                        connection.read(key, VALUE_BYTES);
                    }
                });
    }

    /** Lists short ranges at random places of a file that the store has imported. */
    Speed measureLists(KeyFile file, int seconds) throws Exception {
        return measure(
                seconds,
                connection -> {
                    int first = ThreadLocalRandom.current().nextInt(file.keys() - LIST_KEYS);
                    connection.list(KeyFile.key(first), KeyFile.key(first + LIST_KEYS), LIST_KEYS);
                });
    }

    private Speed measure(int seconds, Work request) throws Exception {
        Histogram micros = new ConcurrentHistogram(3);
        long start = System.nanoTime();
        long end = start + TimeUnit.SECONDS.toNanos(seconds);
        inAllClients(connection -> {
            for (long sent = System.nanoTime(); sent < end; sent = System.nanoTime()) {
                request.run(connection);
                micros.recordValue((System.nanoTime() - sent) / 1_000);
            }
        });
        return new Speed(
                micros.getTotalCount() * 1e9 / (System.nanoTime() - start),
                micros.getValueAtPercentile(99) / 1e3);
    }

    private void inAllClients(Work work) throws Exception {
        List<Future<?>> clients = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            for (int i = 0; i < CLIENTS; i++) {
                int port = ports.get(i % ports.size());
                clients.add(
                        threads.submit(() -> {
                            try (Connection connection = protocol.connect(port)) {
                                work.run(connection);
                            }
                            return null;
                        }));
            }
        }
        for (Future<?> client : clients) {
            client.get();
        }
    }

    private static String name(long key) {
        String digits = Long.toString(key);
        return "user" + "0".repeat(20 - digits.length()) + digits;
    }

    private static String newValue() {
        String digits = Long.toHexString(ThreadLocalRandom.current().nextLong());
        return digits + "x".repeat(VALUE_BYTES - digits.length());
    }
}
