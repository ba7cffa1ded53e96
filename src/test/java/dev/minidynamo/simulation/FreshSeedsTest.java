package dev.minidynamo.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SeedKind;
import dev.minidynamo.simulation.support.SeedSearch;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Runs seeds of all kinds that have probably never run before: {@code ./mvnw test
 * -Dtest=FreshSeedsTest -Ddynamo.minutes=30}.
 *
 * <p>{@code -Ddynamo.seeds=N} ends after N seeds at the latest, {@code -Ddynamo.first=N} replaces
 * the random first number, and {@code -Ddynamo.kinds=FILES,CARTS} chooses among the {@link
 * SeedKind}s.
 */
class FreshSeedsTest {

    @Test
    @Tag("slow")
    @EnabledIfSystemProperty(named = "dynamo.minutes", matches = "\\d+")
    void noFreshSeedFails() {
        long random = ThreadLocalRandom.current().nextLong(SeedKind.RANGE / 10, SeedKind.RANGE / 2);
        String names = System.getProperty("dynamo.kinds");
        List<SeedKind> kinds =
                names == null
                        ? List.of(SeedKind.values())
                        : Stream.of(names.split(",")).map(SeedKind::valueOf).toList();
        SeedSearch search =
                new SeedSearch(
                        kinds,
                        SimNodeFactory.PRODUCTION,
                        Long.getLong("dynamo.first", random),
                        System.out::println);

        List<SeedSearch.Failure> failures =
                search.run(
                        Duration.ofMinutes(Long.getLong("dynamo.minutes")),
                        Integer.getInteger("dynamo.seeds", Integer.MAX_VALUE));

        assertThat(failures).isEmpty();
    }
}
