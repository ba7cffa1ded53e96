package dev.minidynamo.teaching.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What one copy may answer; "soup" and "fish" are written once each. */
class LinearizabilityCheckerTest {

    private final LinearizabilityChecker copy = new LinearizabilityChecker();
    private final Asked soup = new Asked(1, 2);
    private final Asked fish = new Asked(3, 4);

    private record Asked(long began, long ended) implements LinearizabilityChecker.Timed {}

    private void writeBoth() {
        copy.ended("lunch", soup, "soup", soup);
        copy.ended("lunch", fish, "fish", fish);
    }

    private Asked read(long began, long ended, String value) {
        Asked read = new Asked(began, ended);
        copy.ended("lunch", read, value, value.equals("soup") ? soup : fish);
        return read;
    }

    @Test
    void eachOldAnswerContradictsTheNewerWriteAndARightOneNothing() {
        writeBoth();
        Asked old = read(5, 6, "soup");
        Asked older = read(7, 8, "soup");
        read(9, 10, "fish");
        assertThat(copy.contradictions())
                .containsExactly(
                        new LinearizabilityChecker.Contradiction(fish, old),
                        new LinearizabilityChecker.Contradiction(fish, older));
    }

    @Test
    void aReadDuringAWriteMayGetEitherValue() {
        copy.ended("lunch", soup, "soup", soup);
        read(3, 5, "fish");
        read(4, 6, "soup");
        assertThat(copy.contradictions()).isEmpty();
        read(7, 8, "soup");
        assertThat(copy.contradictions()).hasSize(1);
    }

    @Test
    void nothingIsThereOnlyBeforeTheFirstWrite() {
        copy.readNothing("lunch", new Asked(0, 0));
        writeBoth();
        copy.readNothing("dinner", new Asked(5, 6));
        assertThat(copy.contradictions()).isEmpty();
        Asked late = new Asked(7, 8);
        copy.readNothing("lunch", late);
        assertThat(copy.contradictions())
                .containsExactly(new LinearizabilityChecker.Contradiction(fish, late));
    }

    private Asked replace(long began, long ended, String expected, String value) {
        Asked write = new Asked(began, ended);
        copy.ended("lunch", write, value, write);
        copy.replaced("lunch", write, expected, value);
        return write;
    }

    @Test
    void onlyOneOfTwoConcurrentWritesMayReplaceAValue() {
        writeBoth();
        Asked ann = replace(5, 7, "fish", "rice");
        assertThat(copy.contradictions()).isEmpty();
        Asked bob = replace(6, 8, "fish", "stew");
        assertThat(copy.contradictions())
                .containsExactly(new LinearizabilityChecker.Contradiction(ann, bob));
    }

    @Test
    void aValueThatWasOverwrittenCannotBeReplaced() {
        writeBoth();
        Asked late = replace(5, 6, "soup", "rice");
        assertThat(copy.contradictions())
                .containsExactly(new LinearizabilityChecker.Contradiction(fish, late));
    }

    @Test
    void aConcurrentWriteMayFollowTheReplacement() {
        writeBoth();
        replace(3, 6, "soup", "rice");
        read(7, 8, "fish");
        assertThat(copy.contradictions()).isEmpty();
    }

    @Test
    void aValueCannotBeReplacedBeforeItIsWritten() {
        Asked early = replace(1, 2, "fish", "rice");
        copy.ended("lunch", fish, "fish", fish);
        assertThat(copy.contradictions())
                .containsExactly(new LinearizabilityChecker.Contradiction(early, fish));
    }

    @Test
    void aReplacementWithoutAnAnswerContinuesItsChain() {
        writeBoth();
        copy.replaced("lunch", new Asked(3, Long.MAX_VALUE), "soup", "rice");
        assertThat(copy.contradictions()).isEmpty();
        Asked late = replace(5, 6, "rice", "stew");
        assertThat(copy.contradictions())
                .containsExactly(new LinearizabilityChecker.Contradiction(fish, late));
    }

    @Test
    void nobodyReadsWhatIsWrittenLater() {
        Asked early = new Asked(1, 2);
        copy.ended("lunch", early, "fish", fish);
        assertThat(copy.contradictions())
                .containsExactly(new LinearizabilityChecker.Contradiction(fish, early));
    }
}
