package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.FaultList;

import org.junit.jupiter.api.Test;

import java.util.List;

class FaultListTextTest {

    @Test
    void eachFaultHasASentenceWithTheTimeThatItHasLeft() {
        FaultList faults =
                new FaultList(
                        List.of(
                                new FaultList.Node("n2", "killed", null),
                                new FaultList.Node("n3", "paused", 59_001L)),
                        List.of(
                                new FaultList.Link("n1", "n2", true, 0, 0, 598_000),
                                new FaultList.Link("n2", "n3", false, 300, 10, 1)),
                        List.of(List.of("n1"), List.of("n2", "n3")));

        assertThat(FaultListText.lines(faults))
                .containsExactly(
                        "n2 is killed.",
                        "n3 is paused (1 min 0 s left).",
                        "The network is split (n1 | n2, n3).",
                        "The link between n1 and n2 is cut (9 min 58 s left).",
                        "The link between n2 and n3 is slowed by 300 ms and loses 10 % of its"
                                + " messages (1 s left).");
    }
}
