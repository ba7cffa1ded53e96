package dev.minidynamo.system.support;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Lends one cluster with its dashboard to all tests of a class and of its nested classes. Register
 * it in a static field with {@code @RegisterExtension}.
 *
 * <p>Each test uses keys of its own, and a test that leaves another ring runs last. After a
 * failure, the next test gets a new cluster, so that it does not fail for the same reason.
 *
 * <p>The cluster ends with its class. Surefire gives each class to the JVM that is free, so with a
 * longer life, the tests before a test would differ from run to run.
 */
public final class SharedCluster implements TestWatcher, AfterAllCallback {

    private final ClusterPlan plan;
    private RealCluster cluster;

    public SharedCluster(ClusterPlan plan) {
        this.plan = plan;
    }

    /** Ends all faults and returns the cluster. The first call starts it. */
    public RealCluster healed() {
        if (cluster == null) {
            cluster = plan.startWithDashboard();
        }
        String url = cluster.dashboardUrl();
        cluster.send("POST", url + "/control/heal", "", "Origin", url);
        cluster.ids().forEach(cluster::awaitReady);
        cluster.ids().forEach(cluster::awaitAcquainted);
        return cluster;
    }

    @Override
    public void testFailed(ExtensionContext test, Throwable cause) {
        end();
    }

    @Override
    public void afterAll(ExtensionContext testClass) {
        if (testClass.getEnclosingTestClasses().isEmpty()) {
            end();
        }
    }

    private void end() {
        RealCluster ending = cluster;
        cluster = null;
        if (ending != null) {
            ending.close();
        }
    }
}
