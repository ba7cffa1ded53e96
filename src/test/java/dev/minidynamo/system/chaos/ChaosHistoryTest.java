package dev.minidynamo.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests which histories {@link ChaosHistory} accepts, and which it reports as violations. */
class ChaosHistoryTest {

    private static final String FIRST = "1000-n1-a";
    private static final String SECOND = "2000-n1-a";
    private static final String THIRD = "3000-n1-a";

    private final ChaosHistory history = new ChaosHistory();

    private void read(String key, String value, String version) {
        history.read(history.read(key, true), value, version);
    }

    private ChaosHistory.Write written(String key) {
        ChaosHistory.Write put = history.put(key, "n1", true);
        history.written(put, FIRST);
        return put;
    }

    @Test
    void whatWasWrittenOrDeletedMayBeRead() {
        read("a", null, null);
        ChaosHistory.Write put = written("a");
        read("a", put.value(), FIRST);
        history.written(history.delete("a", "n1", true), SECOND);
        read("a", null, SECOND);
        assertThat(history.violations()).isEmpty();
    }

    @Test
    void nothingWhereSomethingWasAcknowledgedIsAViolationWhateverIsUnknown() {
        written("a");
        history.delete("a", "n1", true);
        history.unknown();
        read("a", null, null);
        assertThat(history.violations())
                .singleElement()
                .asString()
                .contains("I6: impossible with one copy");
    }

    @Test
    void anUnknownDeleteExplainsATombstoneOfItsKeyByItsCoordinatorAlone() {
        history.delete("a", "n1", false);
        read("a", null, SECOND);
        assertThat(history.violations()).isEmpty();
        read("b", null, SECOND);
        read("a", null, "2000-n2-b");
        read("a", null, THIRD);
        assertThat(history.violations())
                .allMatch(violation -> violation.startsWith("I2"))
                .anyMatch(violation -> violation.contains("deleted b"))
                .anyMatch(violation -> violation.contains("n2"))
                .hasSizeGreaterThanOrEqualTo(3);
    }

    /** This history would result if a superseded write were given a new, higher version. */
    @Test
    void aValueThatComesBackAfterItsDeleteIsAViolation() {
        ChaosHistory.Write put = history.put("a", "n1", true);
        read("a", put.value(), FIRST);
        history.written(history.delete("a", "n1", true), SECOND);
        read("a", null, SECOND);
        assertThat(history.violations()).isEmpty();
        history.written(put, THIRD);
        read("a", put.value(), THIRD);
        assertThat(history.violations())
                .anyMatch(one -> one.startsWith("I6: impossible with one copy"));
    }

    @Test
    void aRejectedDeleteExplainsNothing() {
        history.rejected(history.delete("a", "n1", true));
        read("a", null, SECOND);
        assertThat(history.violations()).singleElement().asString().contains("I2");
    }

    @Test
    void aDeleteThatIsReadAfterALaterPutIsAViolation() {
        history.written(history.delete("a", "n1", true), FIRST);
        history.written(history.put("a", "n1", true), SECOND);
        read("a", null, FIRST);
        assertThat(history.violations())
                .singleElement()
                .asString()
                .contains("I6: impossible with one copy");
    }
}
