package dev.minidynamo.system.dashboard;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** The list of the page Keys. Its groups of tests share one cluster of real nodes. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class KeysListIT extends DashboardFixture {

    /** Runs first, because the other group leaves many keys and a fourth node. */
    @Nested
    @Order(1)
    class Folders extends KeysFolders {}

    @Nested
    class Live extends KeysLive {}
}
