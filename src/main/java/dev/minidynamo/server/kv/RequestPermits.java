package dev.minidynamo.server.kv;

import dev.minidynamo.store.coordinator.operation.DecidingCause.AtLimit;

import java.util.concurrent.Semaphore;

/**
 * Limits the number of unfinished requests of one kind.
 *
 * @param atLimit the cause for which a request is refused if no permit is free
 */
record RequestPermits(Semaphore free, AtLimit atLimit) {

    RequestPermits(AtLimit.Limit limit, int max) {
        this(new Semaphore(max), new AtLimit(limit, max));
    }
}
