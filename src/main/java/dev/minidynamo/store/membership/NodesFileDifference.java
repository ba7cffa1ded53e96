package dev.minidynamo.store.membership;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import java.util.ArrayList;
import java.util.List;

/** Tells the operator what {@code nodes.json} says and the cluster does not do, and what helps. */
public final class NodesFileDifference {

    /** Where the configuration with which a node has started comes from. */
    public enum Source {
        /** A file of the operator. */
        FILE,
        /**
         * The default cluster. The operator may have set its fields, but has not listed its nodes.
         */
        DEFAULT,
        /** The members that the node has joined. The operator has chosen nothing in it. */
        MEMBERS
    }

    private NodesFileDifference() {}

    /** Returns sentences, or an empty string if the cluster does all that the file says. */
    static String describe(NodesFileRingChange change, Source source, Membership current) {
        if (source == Source.MEMBERS) {
            return "";
        }
        List<String> sentences = new ArrayList<>();
        if (change.next(current) != null) {
            sentences.add(pendingChange(change, current));
        }
        if (!current.ofFiles()) {
            sentences.add(fixedFields(change.file(), current.config()));
            sentences.add(source == Source.FILE ? nonMembers(change.file(), current) : "");
        }
        sentences.removeIf(String::isEmpty);
        return String.join(" ", sentences);
    }

    private static String pendingChange(NodesFileRingChange change, Membership current) {
        ClusterConfig file = change.file();
        ClusterConfig cluster = current.config();
        List<NodeId> listed = change.listed(current);
        return (current.ofFiles()
                        ? contrast(ring(file), ring(cluster))
                        : contrast(quorums(file), quorums(cluster)))
                + " This node goes on with the cluster's ring; to change that, restart every node"
                + " with the same file. If that is done, the log of "
                + (listed.isEmpty() ? "a member" : listed.get(0).value())
                + " says what the change waits for."
                + (cluster.hasQuorumsOf(cluster.withQuorumsOf(file))
                        ? ""
                        : " Until then, only sloppy requests use the r and w of nodes.json.");
    }

    private static String fixedFields(ClusterConfig file, ClusterConfig cluster) {
        List<String> ofFile = differingFields(file, cluster);
        if (ofFile.isEmpty()) {
            return "";
        }
        return contrast(
                        String.join(", ", ofFile),
                        String.join(", ", differingFields(cluster, file)))
                + " The cluster keeps its settings, because a node has joined or left it. To change"
                + " them, export the keys, start all nodes with this file and empty data folders,"
                + " and import the keys.";
    }

    /** Returns the fixed fields of {@code config} that have another value in {@code other}. */
    private static List<String> differingFields(ClusterConfig config, ClusterConfig other) {
        List<String> fields = new ArrayList<>();
        if (config.n() != other.n()) { // r and w count only together with their n
            fields.add(
                    "n=" + config.n() + (config.hasQuorumsOf(other) ? "" : ", " + quorums(config)));
        }
        if (config.vnodes() != other.vnodes()) {
            fields.add("vnodes=" + config.vnodes());
        }
        if (!config.siblings().equals(other.siblings())) {
            fields.add("siblings=" + config.siblings());
        }
        for (ClusterConfig.Member node : config.nodes()) {
            if (other.ids().contains(node.id())
                    && !node.zone().equals(other.member(node.id()).zone())) {
                fields.add(node.id() + (node.zone().isEmpty() ? " in no zone" : zone(node)));
            }
        }
        return fields;
    }

    private static String nonMembers(ClusterConfig file, Membership current) {
        List<NodeId> missing = file.ids().stream().filter(id -> !current.contains(id)).toList();
        if (missing.isEmpty()) {
            return "";
        }
        return "nodes.json lists "
                + missing
                + ", but the members are "
                + current.config().ids()
                + ". Add a node with the command \"nodes add\", or restart with a file that lists"
                + " only members.";
    }

    private static String contrast(String ofFile, String ofCluster) {
        return "nodes.json names " + ofFile + ", and the cluster has " + ofCluster + ".";
    }

    private static String ring(ClusterConfig config) {
        List<String> nodes = config.nodes().stream().map(node -> node.id() + zone(node)).toList();
        String numbers = "n=" + config.n() + ", " + quorums(config) + ", vnodes=" + config.vnodes();
        String siblings = config.siblings().isEmpty() ? "" : ", siblings=" + config.siblings();
        return nodes + " (" + numbers + siblings + ")";
    }

    private static String zone(ClusterConfig.Member node) {
        return node.zone().isEmpty() ? "" : " in zone " + node.zone();
    }

    private static String quorums(ClusterConfig config) {
        return "r=" + config.r() + ", w=" + config.w();
    }
}
