package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

class KeyLabelsTest {

    private static List<String> labels(List<String> keys) {
        return keys.stream().map(key -> KeyLabels.of(key, keys)).toList();
    }

    @Test
    void aKeyIsWholeIfItFitsAndLosesItsMiddleIfNot() {
        assertThat(labels(List.of("user/1001/profile", "abcdefghijklmnopqrstuvwxyz0123456789")))
                .containsExactly("user/1001/profile", "abcdefghijkl…xyz0123456789");
    }

    @Test
    void keysThatDifferOnlyInTheMiddleShowThatPlace() {
        assertThat(
                        labels(
                                List.of(
                                        "tenants/acme/users/1001/settings/profile",
                                        "tenants/acme/users/1002/settings/profile")))
                .containsExactly("tenants/…/1001/se…", "tenants/…/1002/se…");
    }

    @Test
    void differentKeysNeverLookTheSame() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<String> keys =
                    Stream.generate(() ->
                                    "a".repeat(random.nextInt(40))
                                            + (random.nextBoolean() ? "🦄" : "b")
                                            + "a".repeat(random.nextInt(40)))
                            .distinct()
                            .limit(12)
                            .toList();
            assertThat(labels(keys)).as("%s", keys).doesNotHaveDuplicates();
        }
    }
}
