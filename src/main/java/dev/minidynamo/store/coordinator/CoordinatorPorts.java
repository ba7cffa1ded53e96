package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.version.VersionSource;

import java.util.random.RandomGenerator;

/** The parts of a node that its coordinator uses. */
public record CoordinatorPorts(
        Clock clock,
        Scheduler scheduler,
        Transport transport,
        FailureDetector failureDetector,
        VersionSource stamps,
        RandomGenerator random) {}
