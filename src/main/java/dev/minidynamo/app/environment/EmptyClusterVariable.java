package dev.minidynamo.app.environment;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;

import java.util.Map;
import java.util.function.Predicate;

/**
 * An empty {@code DYNAMO_CLUSTER} stands for the name in nodes.json, but earlier releases took it
 * for the name "default". A cluster that has data under this name keeps it, because the name is
 * part of the ring, and nodes that are not upgraded yet would refuse any other name.
 */
public final class EmptyClusterVariable {

    private static final Logger LOG = LoggerFactory.getLogger(EmptyClusterVariable.class);
    private static final String PROPERTY = "dynamo.cluster";
    private static final String OLD_NAME = "default";

    /** Passes the old name to a node. A node with an empty folder could not find it out itself. */
    public static final String FLAG = "--" + PROPERTY + "=" + OLD_NAME;

    private EmptyClusterVariable() {}

    /**
     * Sets the old name if the variable is empty and there is data under this name. Returns true if
     * it has set the name.
     */
    public static boolean keepOldName(
            ConfigurableEnvironment environment, Predicate<String> hasData) {
        boolean empty =
                environment.containsProperty("DYNAMO_CLUSTER")
                        && environment.getProperty(PROPERTY, "").isBlank();
        if (!empty || !hasData.test(OLD_NAME)) {
            return false;
        }
        EnvironmentSteps.override(environment, "oldClusterName", Map.of(PROPERTY, OLD_NAME));
        LOG.warn(
                "DYNAMO_CLUSTER is empty, so the cluster keeps the name \"default\", which its data"
                    + " has. Set DYNAMO_CLUSTER=default for every process, also for a console and a"
                    + " node with an empty folder.");
        return true;
    }
}
