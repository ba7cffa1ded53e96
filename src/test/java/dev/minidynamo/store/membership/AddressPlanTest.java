package dev.minidynamo.store.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.LongStream;

/** Runs the first seeds of {@link AddressPlan}, or only that of {@code -Ddynamo.addresses.seed}. */
@DisplayName("All members find each other after random changes of addresses and settings")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class AddressPlanTest {

    private static final long SWAP_BESIDE_A_REPLACED_MACHINE = 161_100_009;

    static LongStream seeds() {
        Long chosen = Long.getLong("dynamo.addresses.seed");
        return chosen == null
                ? LongStream.concat(
                        LongStream.of(SWAP_BESIDE_A_REPLACED_MACHINE),
                        LongStream.rangeClosed(1, Boolean.getBoolean("thorough") ? 200 : 20))
                : LongStream.of(chosen);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void thePlanEndsWell(long seed) {
        assertThat(AddressPlan.run(seed)).as("seed %d", seed).isNull();
    }
}
