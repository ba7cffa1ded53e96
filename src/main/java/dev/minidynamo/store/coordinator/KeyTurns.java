package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Lets one conditional write of each key go ahead on this node, while the others wait without
 * sending messages. However many clients want a key, at most one request of each node then contends
 * for it. Safety does not depend on this.
 */
final class KeyTurns {

    private final Map<Key, Turn> holders = new HashMap<>();

    Turn newTurn(Key key) {
        return new Turn(key);
    }

    /** The claim of one request. */
    final class Turn {

        private final Key key;
        private final List<Runnable> waiting = new ArrayList<>();

        /** The request for which this one has waited last. */
        private @Nullable Turn awaited;

        private Turn(Key key) {
            this.key = key;
        }

        /**
         * Takes the turn if it is free. Also takes it from a request for which this one has already
         * waited in vain, because that request may have a much longer timeout.
         */
        boolean tryTake() {
            Turn holder = holders.get(key);
            if (holder != null && !holder.equals(this) && !holder.equals(awaited)) {
                return false;
            }
            holders.put(key, this);
            return true;
        }

        /**
         * After {@link #tryTake} has failed, runs a step as soon as the other request has ended.
         */
        void onFree(Runnable step) {
            awaited = Objects.requireNonNull(holders.get(key));
            awaited.waiting.add(step);
        }

        /** Wakes all waiting requests at once, because most of their conditions are now false. */
        void end() {
            holders.remove(key, this);
            awaited = null;
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
    }
}
