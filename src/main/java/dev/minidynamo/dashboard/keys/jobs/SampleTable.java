package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.store.model.NumberPadding;

import java.util.List;
import java.util.SplittableRandom;

/** A generated table for visitors without a file, large enough to watch a node catch up. */
public final class SampleTable {

    public static final String NAME = "customer.csv";
    static final String JOB_TITLE = "Import " + NAME;
    public static final String PREFIX = "customer/";
    static final String KEY_COLUMN = "id";
    public static final int ROWS = 100_000;

    private static final List<String> CITIES =
            List.of("Bern", "Cork", "Graz", "Lyon", "Malmö", "Porto", "Turku");
    private static final List<String> PLANS = List.of("free", "basic", "plus");

    private SampleTable() {}

    /** Returns the same table each time. */
    public static NodeClient.Body generate() {
        SplittableRandom random = new SplittableRandom(0);
        StringBuilder table = new StringBuilder("id,city,plan,orders\n");
        for (int id = 1; id <= ROWS; id++) {
            table.append(NumberPadding.decimal(id, 6))
                    .append(',')
                    .append(CITIES.get(random.nextInt(CITIES.size())))
                    .append(',')
                    .append(PLANS.get(random.nextInt(PLANS.size())))
                    .append(',')
                    .append(random.nextInt(40))
                    .append('\n');
        }
        return NodeClient.Body.of("text/csv", table.toString());
    }
}
