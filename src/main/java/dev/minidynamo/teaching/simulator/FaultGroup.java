package dev.minidynamo.teaching.simulator;

/** Groups of faults that a user can choose from. */
public enum FaultGroup {
    MESSAGES("Messages are lost, duplicated or late"),
    PARTITIONS("Links are cut"),
    PROCESSES("Nodes are killed or paused"),
    DISKS("Disks are full, slow, broken or lost"),
    CLOCKS("Clocks are wrong");

    private final String sentence;

    FaultGroup(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }
}
