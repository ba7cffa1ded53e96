package dev.minidynamo.store.storage.state;

/** The small files that are read when the store opens. Other parts decide what they contain. */
public record StateFiles(
        ClockFile clock,
        CompletePartitionsFile completePartitions,
        HorizonFile horizon,
        ClusterIdFile clusterId,
        IncarnationsFile incarnations) {}
