package dev.minidynamo.simulation.story;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.ArrayList;
import java.util.List;

/**
 * Ends the stories of each test, so that no test can forget their last checks. A failure gets the
 * state of the nodes. JUnit finds this extension in {@code META-INF/services}.
 */
public final class StoryEnding implements AfterEachCallback {

    private static final ThreadLocal<List<Story>> OPEN = ThreadLocal.withInitial(ArrayList::new);

    /** Carries the state of the nodes into the report of a failure. */
    private static final class NodeStates extends Throwable {
        NodeStates(String text) {
            super(text, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        }
    }

    static void add(Story story) {
        OPEN.get().add(story);
    }

    static void remove(Story story) {
        OPEN.get().remove(story);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        List<Story> stories = OPEN.get();
        OPEN.remove();
        if (context.getExecutionException().isEmpty()) {
            stories.forEach(Story::end);
        } else {
            Throwable failure = context.getExecutionException().get();
            stories.forEach(story -> failure.addSuppressed(new NodeStates(story.state())));
        }
    }
}
