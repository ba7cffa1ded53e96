package dev.minidynamo.system.dashboard;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** The replays and the scenarios, which share one cluster of real nodes. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class ReplaysAndScenariosIT extends DashboardFixture {

    /** Runs first, because the scenarios would fill its replays. */
    @Nested
    @Order(1)
    class Replays extends DashboardReplays {}

    @Nested
    class Scenarios extends DashboardScenarios {}
}
