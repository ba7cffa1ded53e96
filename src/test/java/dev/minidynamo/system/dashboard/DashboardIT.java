package dev.minidynamo.system.dashboard;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** The dashboard in a real browser. Its groups of tests share one cluster of real nodes. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class DashboardIT extends DashboardFixture {

    /** Runs first, because it begins with an empty cluster. */
    @Nested
    @Order(1)
    class Use extends DashboardUse {}

    @Nested
    class Table extends DashboardTable {}

    @Nested
    class BigScreen extends DashboardBigScreen {}

    @Nested
    class Access extends DashboardAccess {}

    @Nested
    class Newcomers extends DashboardFirstSteps {}

    @Nested
    @Order(Order.DEFAULT + 1)
    class Faults extends DashboardFaultDisplay {}

    @Nested
    @Order(Order.DEFAULT + 2)
    class BelowAPath extends DashboardBelowAPath {}

    /** Runs last, because it leaves another ring. */
    @Nested
    @Order(Integer.MAX_VALUE)
    class Ring extends DashboardRing {}
}
