package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.CLEARS;
import static dev.minidynamo.simulation.promises.conditions.ContendedKey.PROPOSES;
import static dev.minidynamo.simulation.promises.conditions.ContendedKey.STORES_KEY;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.ABSENT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StorySetup;
import dev.minidynamo.store.extensions.conditions.WriteCondition;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@DisplayName("P18: a write does not appear after its retry was refused, even if values expire")
@Execution(ExecutionMode.CONCURRENT)
class ARefusedRenewalStaysRefusedTest {

    private final ContendedKey seat = new ContendedKey(StorySetup::withoutAntiEntropy);
    private final Story story = seat.story;
    private final ContendedKey.Writer ann = seat.ann;
    private final ContendedKey.Writer bob = seat.bob;
    private final ContendedKey.Writer carl = seat.carl;
    private final WriteCondition held = seat.put(expiring(text("held"), seconds(1)));

    private void awaitExpiry() {
        story.waitFor(seconds(1));
        assertThat(seat.read()).isMissing();
    }

    private void proposeToTheFirstOwnerAndCrash() {
        ann.begin(held);
        ann.hold(PROPOSES, seat.owners.subList(1, 3)).await();
        ann.crash();
    }

    @Test
    void aRetryAfterTheExpiryFinishesTheProposedRenewal() {
        ann.propose(held);
        ann.crash();
        awaitExpiry();

        assertThat(bob.write(held)).hasFailedItsCondition();

        assertThat(seat.read()).hasValues("Ann");
    }

    @Test
    void aRetryDiscardsARenewalThatItHasNotSeen() {
        proposeToTheFirstOwnerAndCrash();
        awaitExpiry();
        bob.doesNotHear(seat.owners.getFirst());
        assertThat(bob.write(held)).hasFailedItsCondition();

        carl.doesNotHear(seat.owners.getLast());

        assertThat(carl.write(ABSENT)).isWritten();
    }

    @Test
    void aRetryNoticesThatAHigherBallotHasAdoptedTheRenewal() {
        proposeToTheFirstOwnerAndCrash();
        awaitExpiry();
        bob.doesNotHear(seat.owners.getFirst());
        bob.beginAndStopBefore(CLEARS, held);
        carl.doesNotHear(seat.owners.getLast());
        carl.beginAndStopBefore(STORES_KEY, ABSENT);

        assertThat(bob.finish()).hasFailedItsCondition();

        assertThat(seat.read()).hasValues("Ann");
    }

    @Test
    void aRenewalThatFindsTheValueExpiredAfterProposingIsUnsettled() {
        ann.beginAndStopBefore(PROPOSES, held);
        awaitExpiry();
        assertThat(bob.write(held)).hasFailedItsCondition();

        assertThat(ann.finish()).isUnsettled();
    }

    @Test
    void aRenewalDoesNotWinAfterAnotherHasTakenTheKey() {
        ann.beginAndStopBefore(PROPOSES, held);
        awaitExpiry();
        assertThat(bob.write(ABSENT)).isWritten();

        assertThat(ann.finish()).hasFailedItsCondition();
        assertThat(seat.read()).hasValues("Bob");
    }
}
