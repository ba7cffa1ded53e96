package dev.minidynamo.store;

import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.membership.MembershipOptions;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.StoreOptions;

/** The options of a node: its id, its cluster, and the options of its parts. */
public record NodeOptions(
        NodeId self,
        ClusterConfig cluster,
        StoreOptions store,
        HintOptions hints,
        AntiEntropyOptions antiEntropy,
        CoordinatorOptions coordinator,
        MembershipOptions membership) {}
