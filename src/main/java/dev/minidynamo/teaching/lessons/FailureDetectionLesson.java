package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.recording.MessagePurpose;
import dev.minidynamo.teaching.recording.RecordedCondition;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

/** A lesson that shows how each node judges on its own whether another one is down (§4.8.3). */
final class FailureDetectionLesson {

    static final Lesson LESSON =
            Lesson.of(
                            "failure-detection",
                            "4.8.3",
                            LessonSetup.of(3).showing(LessonMessageTopic.HEARTBEATS),
                            FailureDetectionLesson::script)
                    .about(
                            "Who is down?",
                            "No node can know for certain. Each one judges by the answers that it"
                                    + " gets, or does not get.")
                    .live("/?scenario=gray-failure#scenario-gray-failure")
                    .without(
                            OptionalStoreFeature.HEARTBEATS,
                            "What happens without failure detection?",
                            FailureDetectionLesson::withoutHeartbeats);

    /** The step in which the paused node counts as down, counted from 0. */
    private static final int PAUSED_AND_DOWN_STEP = 3;

    private FailureDetectionLesson() {}

    private static void script(LessonScript script) {
        script.step(
                "In the paper, nodes notice when their requests get no answer. The nodes here also"
                        + " send heartbeats: each one asks all others twice a second, “Are you"
                        + " there?”");
        script.run(600);
        script.expect().enabled(OptionalStoreFeature.HEARTBEATS, true);
        for (int place = 1; place <= 3; place++) {
            script.expect().sends(place, MessagePurpose.HEARTBEAT);
        }

        script.step("{3} is paused. It is still there, but it does not answer.");
        script.pause(3);
        script.run(700);

        script.step(
                "The longer {3} is silent, the higher the suspicion. Once {1} suspects {3}, it"
                        + " prefers other nodes where it has a choice.");
        script.ask("Can {1} know whether {3} was killed?", "No", "Yes", "No")
                .up(1)
                .are(RecordedCondition.PAUSED, 3);
        expectSilence(script).believes(1, 3, Liveness.SUSPECT).await();

        script.step(
                "After 2.5 seconds without an answer, {3} counts as down. {1} and {2} each decide"
                        + " this on their own.");
        expectSilence(script)
                .up(2)
                .believes(1, 3, Liveness.DOWN)
                .believes(2, 3, Liveness.DOWN)
                .await();

        script.step("{3} is resumed. After one answer, the others consider it up again.");
        script.recallPreviousStep();
        script.resume(3);
        script.expect()
                .believes(1, 3, Liveness.UP)
                .believes(2, 3, Liveness.UP)
                .believes(3, 1, Liveness.UP)
                .await();
        script.settle();

        script.step(
                "Now only the link between {1} and {2} is cut. Each considers the other down, but"
                        + " {3} reaches both.");
        script.expect().connected(3);
        script.cut(1, 2, true);
        script.expect()
                .believes(1, 2, Liveness.DOWN)
                .believes(2, 1, Liveness.DOWN)
                .believes(3, 1, Liveness.UP)
                .believes(3, 2, Liveness.UP)
                .await();
        compareWithKill(script);
    }

    private static void compareWithKill(LessonScript script) {
        script.step(
                "The link works again, and {3} is killed. Its machine refuses connections, which is"
                    + " noticed sooner. But {1} and {2} conclude the same as after the pause: {3}"
                    + " is down.");
        script.recallStep(PAUSED_AND_DOWN_STEP);
        script.cut(1, 2, false);
        script.expect().believes(1, 2, Liveness.UP).believes(2, 1, Liveness.UP).await();
        script.kill(3);
        script.expect().believes(1, 3, Liveness.DOWN).believes(2, 3, Liveness.DOWN).await();

        script.explain(
                "A dead machine cannot even refuse: it is as silent as a slow one. So “down” is"
                        + " only a guess.");
    }

    private static Expectation expectSilence(LessonScript script) {
        return script.expect()
                .enabled(OptionalStoreFeature.HEARTBEATS, true)
                .up(1)
                .are(RecordedCondition.PAUSED, 3);
    }

    private static void withoutHeartbeats(LessonScript script) {
        script.step(
                "The nodes send no heartbeats. As long as no request fails, each node assumes that"
                        + " the others are up.");
        script.run(600);
        script.expect().connected(3);
        for (int place = 1; place <= 3; place++) {
            script.expect()
                    .believes(place, place % 3 + 1, Liveness.UP)
                    .believes(place % 3 + 1, place, Liveness.UP);
        }

        script.step(
                "{3} has been paused for three seconds, but {1} and {2} still consider it up. They"
                        + " would keep sending it requests that get no answer.");
        script.ask(
                        "{3} will be paused for three seconds. Who notices this?",
                        "Nobody", "Both other nodes", "Nobody")
                .up(1, 2, 3);
        script.pause(3);
        script.wait3Seconds();
        script.expect().believes(1, 3, Liveness.UP).believes(2, 3, Liveness.UP);

        script.step(
                "{3} is resumed, and the link between {1} and {2} is cut. Neither of the two"
                        + " notices. Only a client's request would find out, by waiting in vain.");
        script.resume(3);
        script.cut(1, 2, true);
        script.wait3Seconds();
        script.expect().believes(1, 2, Liveness.UP).believes(2, 1, Liveness.UP);
    }
}
