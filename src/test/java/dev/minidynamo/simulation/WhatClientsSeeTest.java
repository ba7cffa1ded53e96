package dev.minidynamo.simulation;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.HINT_LIFE;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.textsOf;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** What {@code docs/failures.md} says that clients see when nodes, disks, clocks or links fail. */
@Execution(ExecutionMode.CONCURRENT)
class WhatClientsSeeTest {

    private static final Key LUNCH = key(0);
    private Story story;
    private List<Integer> order;
    private int owner1;
    private int owner2;
    private int owner3;
    private int fallback1;
    private int fallback2;

    /** Starts a cluster, and names its nodes by their places in the key's preference list. */
    private void start(int size) {
        story = Story.ofNodes(size).start();
        order = story.preferenceList(LUNCH);
        owner1 = order.get(0);
        owner2 = order.get(1);
        owner3 = order.get(2);
        fallback1 = size > 3 ? order.get(3) : -1;
        fallback2 = size > 4 ? order.get(4) : -1;
    }

    private boolean holds(int node, String value) {
        return story.isUp(node)
                && story.node(node).store().read(LUNCH) instanceof Reply.Found(Cell.Live live)
                && textsOf(List.of(live)).contains(value);
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A node dies: writes and reads go on, and it catches up")
    void aNodeDies(QuorumMode mode) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2, mode));
        story.killFor(owner3, seconds(8));
        story.put(owner1, LUNCH, "fish", w(2, mode));
        story.waitFor(seconds(5));
        story.put(owner2, LUNCH, "cake", w(2, mode));
        assertThat(story.get(owner1, LUNCH, r(2, mode))).hasValues("cake");
        story.waitUntil(() -> holds(owner3, "cake"), seconds(20));
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("Two of three nodes die: the last one refuses, but r=1 still reads")
    void twoOfThreeNodesDie(QuorumMode mode) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2, mode));
        story.waitFor(millis(100));
        story.killFor(owner2, seconds(10));
        story.killFor(owner3, seconds(20));
        story.waitFor(seconds(5));
        assertThat(story.tryPut(owner1, LUNCH, "fish", w(2, mode))).isRejected();
        assertThat(story.get(owner1, LUNCH, r(2, mode))).isUnavailable();
        assertThat(story.get(owner1, LUNCH, r(1))).hasValues("soup");
        story.waitFor(seconds(8));
        story.put(owner1, LUNCH, "cake", w(2, mode));
        story.waitUntil(() -> holds(owner3, "cake"), seconds(20));
    }

    @Test
    @DisplayName("Two of five nodes die: sloppy requests go on, strict ones if two owners are left")
    void twoOfFiveNodesDie() {
        start(5);
        story.put(owner1, LUNCH, "soup", w(2, STRICT));
        story.kill(owner1);
        story.waitFor(seconds(5));
        story.put(fallback1, LUNCH, "fish", w(2, STRICT));
        story.kill(owner2);
        story.waitFor(seconds(5));
        assertThat(story.tryPut(fallback1, LUNCH, "cake", w(2, STRICT))).isRejected();
        assertThat(story.get(fallback1, LUNCH, r(2, STRICT))).isUnavailable();
        story.put(fallback1, LUNCH, "cake", w(2));
        assertThat(story.get(fallback2, LUNCH, r(2))).hasValues("cake");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("All nodes restart: what was acknowledged is there, and writes go on")
    void allNodesRestart(QuorumMode mode) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2, mode));
        story.killFor(owner1, seconds(1));
        story.killFor(owner2, seconds(1));
        story.killFor(owner3, seconds(1));
        story.waitFor(seconds(6));
        for (int owner : List.of(owner1, owner2, owner3)) {
            assertThat(story.get(owner, LUNCH, r(2, mode))).hasValues("soup");
        }
        story.put(owner3, LUNCH, "fish", w(2, mode));
    }

    @Test
    @DisplayName("Two of five nodes die: one owner cannot tell that there is no value")
    void twoOfFiveNodesDieWithoutAValue() {
        start(5);
        story.kill(owner1);
        story.waitFor(seconds(5));
        assertThat(story.get(fallback1, LUNCH, r(2))).isMissing();
        story.kill(owner2);
        story.waitFor(seconds(5));
        assertThat(story.get(fallback1, LUNCH, r(2))).isUnavailable();
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A disk is full: writes go on while two others have room, and reads go on")
    void aDiskIsFull(QuorumMode mode) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2, mode));
        story.fillDisk(owner1);
        for (int i = 0; i < 80; i++) { // until the reserved space of the log is used up
            story.put(owner1, LUNCH, "fish " + i, w(2, mode));
        }
        assertThat(holds(owner1, "fish 79")).isFalse();
        story.fillDisk(owner2);
        story.waitUntil(
                () ->
                        story.tryPut(owner2, LUNCH, "cake", w(2, mode))
                                instanceof WriteOutcome.DiskFull,
                seconds(20));
        // A strict read may fail here. The third replica may hold "cake", and the read would have
        // to store that value on one of the full replicas.
        ReadOutcome read = story.get(owner1, LUNCH, r(2, mode));
        if (!(mode == STRICT && read instanceof ReadOutcome.Unavailable)) {
            assertThat(textsOf(read.values())).singleElement().isIn("cake", "fish 79");
        }
        story.freeDisk(owner1);
        story.freeDisk(owner2);
        story.waitFor(seconds(5));
        story.put(owner1, LUNCH, "pie", w(2, mode));
        story.waitUntil(() -> holds(owner1, "pie"), seconds(20));
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A disk is lost: the node starts without data, and gets it from the others")
    void aDiskIsLost(QuorumMode mode) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2, mode));
        story.waitFor(millis(100));
        story.killFor(owner1, seconds(3));
        story.loseDisk(owner1);
        story.put(owner2, LUNCH, "fish", w(2, mode));
        story.waitUntil(() -> story.isUp(owner1), seconds(9));
        assertThat(story.get(owner1, LUNCH, r(2, mode))).hasValues("fish");
        story.put(owner1, LUNCH, "cake", w(2, mode));
        story.waitUntil(() -> holds(owner1, "cake"), seconds(20));
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A clock is an hour ahead: its node reads, and refuses writes until it is right")
    void aClockIsAnHourAhead(QuorumMode mode) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2, mode));
        story.moveClock(owner1, hours(1));
        story.waitFor(seconds(2));
        assertThat(story.tryPut(owner1, LUNCH, "fish", w(2, mode))).isRejected();
        assertThat(story.get(owner1, LUNCH, r(2, mode))).hasValues("soup");
        story.put(owner2, LUNCH, "cake", w(2, mode));
        story.moveClock(owner1, -hours(1));
        story.waitFor(seconds(2));
        story.put(owner1, LUNCH, "pie", w(2, mode));
        assertThat(story.get(owner3, LUNCH, r(2, mode))).hasValues("pie");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A clock is an hour behind: its node's writes win over earlier ones")
    void aClockIsAnHourBehind(QuorumMode mode) {
        start(3);
        story.moveClock(owner1, -hours(1));
        story.waitFor(seconds(2));
        story.put(owner2, LUNCH, "soup", w(2, mode));
        story.put(owner1, LUNCH, "fish", w(2, mode));
        assertThat(story.get(owner3, LUNCH, r(2, mode))).hasValues("fish");
    }

    @ParameterizedTest(name = "clock of the first writer {0} ms ahead, of the second {1} ms")
    @CsvSource({"400, 0", "0, -400", "0, -3600000"})
    @DisplayName(
            "Clocks differ: of two sloppy writes at once the first may win, of strict ones not")
    void clocksDiffer(long first, long second) {
        start(5);
        story.moveClock(owner1, first);
        story.moveClock(fallback1, second);
        story.waitFor(seconds(2));
        story.put(owner1, LUNCH, "fish", w(2));
        story.put(fallback1, LUNCH, "cake", w(2));
        assertThat(story.get(owner2, LUNCH, r(2))).hasValues("fish");
        story.waitFor(millis(500));
        story.put(fallback1, LUNCH, "pie", w(2));
        assertThat(story.get(owner2, LUNCH, r(2))).hasValues("pie");
        story.put(owner1, LUNCH, "soup", w(2, STRICT));
        story.put(fallback1, LUNCH, "rice", w(2, STRICT));
        assertThat(story.get(owner2, LUNCH, r(2, STRICT))).hasValues("rice");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A node stays away for a week: its hints expire, and anti-entropy repairs it")
    void aNodeStaysAwayForAWeek(QuorumMode mode) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2, mode));
        story.waitFor(millis(100));
        story.killFor(owner3, HINT_LIFE + seconds(3));
        story.waitFor(millis(100));
        story.put(owner1, LUNCH, "fish", w(2, mode));
        story.waitUntil(() -> story.isUp(owner3), seconds(15));
        assertThat(story.node(owner1).hints().status().count()).isZero();
        assertThat(holds(owner3, "soup")).isTrue();
        assertThat(story.get(owner3, LUNCH, r(2, mode))).hasValues("fish");
        story.waitUntil(() -> holds(owner3, "fish"), seconds(20));
    }

    @ParameterizedTest
    @ValueSource(longs = {HINT_LIFE, GRACE})
    @DisplayName("A node stays away for a week or a month: what was deleted stays deleted")
    void aDeleteOutlivesALongAbsence(long away) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2));
        story.waitFor(millis(100));
        story.killFor(owner3, away + seconds(3));
        story.waitFor(millis(100));
        story.delete(owner1, LUNCH, w(2));
        story.waitUntil(() -> story.isUp(owner3), seconds(20));
        for (int i = 0; i < 100; i++) {
            assertThat(story.get(order.get(i % 3), LUNCH, r(2))).isMissing();
            story.waitFor(millis(100));
        }
        assertThat(holds(owner3, "soup")).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("The network splits, three nodes: the one that is alone refuses, the others go on")
    void threeNodesSplit(QuorumMode mode) {
        start(3);
        story.put(owner1, LUNCH, "soup", w(2, mode));
        story.waitFor(millis(100));
        story.cut(List.of(owner1), List.of(owner2, owner3));
        story.waitFor(seconds(5));
        assertThat(story.tryPut(owner1, LUNCH, "cake", w(2, mode))).isRejected();
        story.put(owner2, LUNCH, "fish", w(2, mode));
        assertThat(story.get(owner1, LUNCH, r(2, mode))).isUnavailable();
        assertThat(story.get(owner1, LUNCH, r(1))).hasValues("soup");
        assertThat(story.get(owner3, LUNCH, r(2, mode))).hasValues("fish");
        story.reconnect(List.of(owner1), List.of(owner2, owner3));
        story.waitFor(seconds(5));
        story.waitUntil(() -> holds(owner1, "fish"), seconds(20));
    }

    @Test
    @DisplayName("The network has just split: the answer is indeterminate, and the write appears")
    void theNetworkHasJustSplit() {
        start(3);
        story.cut(owner1, owner2);
        story.cut(owner1, owner3);
        assertThat(story.tryPut(owner1, LUNCH, "soup", w(2))).isIndeterminate();
        story.reconnect(List.of(owner1), List.of(owner2, owner3));
        story.waitFor(seconds(5));
        story.waitUntil(() -> holds(owner3, "soup"), seconds(20));
    }

    @Test
    @DisplayName(
            "The network splits, four nodes: both sides take sloppy writes, the later one wins")
    void fourNodesSplit() {
        start(4);
        story.put(owner1, LUNCH, "soup", w(2));
        story.waitFor(millis(100));
        story.cut(List.of(owner1, owner2), List.of(owner3, fallback1));
        story.waitFor(seconds(5));
        assertThat(story.get(owner3, LUNCH, r(2))).hasValues("soup");
        story.put(owner1, LUNCH, "fish", w(2));
        story.put(fallback1, LUNCH, "cake", w(2));
        assertThat(story.get(owner2, LUNCH, r(2))).hasValues("fish");
        assertThat(story.get(owner3, LUNCH, r(2))).hasValues("cake");
        story.reconnect(List.of(owner1, owner2), List.of(owner3, fallback1));
        story.waitFor(seconds(5));
        for (int owner : List.of(owner1, owner2, owner3)) {
            story.waitUntil(() -> holds(owner, "cake"), seconds(20));
        }
    }

    @Test
    @DisplayName("The network splits, four nodes: a cart keeps the values of both sides")
    void fourNodesSplitWithACart() {
        start(4);
        Key cart = cart("ann");
        story.cut(List.of(owner1, owner2), List.of(owner3, fallback1));
        story.waitFor(seconds(5));
        story.put(owner1, cart, "milk", w(2));
        story.put(fallback1, cart, "bread", w(2));
        story.reconnect(List.of(owner1, owner2), List.of(owner3, fallback1));
        story.waitFor(seconds(5));
        assertThat(story.get(owner2, cart, r(2)))
                .isInstanceOfSatisfying(
                        ReadOutcome.Several.class, both -> assertThat(both.alive()).hasSize(2));
    }

    @Test
    @DisplayName("The network splits, four nodes: one owner cannot tell that there is no value")
    void fourNodesSplitWithoutAValue() {
        start(4);
        story.cut(List.of(owner1, owner2), List.of(owner3, fallback1));
        story.waitFor(seconds(5));
        assertThat(story.get(owner1, LUNCH, r(2))).isMissing();
        assertThat(story.get(owner3, LUNCH, r(2))).isUnavailable();
    }

    @Test
    @DisplayName("The network splits, four nodes: only the side with two owners serves strictly")
    void fourNodesSplitStrictly() {
        start(4);
        story.put(owner1, LUNCH, "soup", w(2, STRICT));
        story.cut(List.of(owner1, owner2), List.of(owner3, fallback1));
        story.waitFor(seconds(5));
        story.put(owner1, LUNCH, "fish", w(2, STRICT));
        assertThat(story.get(owner2, LUNCH, r(2, STRICT))).hasValues("fish");
        assertThat(story.tryPut(fallback1, LUNCH, "cake", w(2, STRICT))).isRejected();
        assertThat(story.get(owner3, LUNCH, r(2, STRICT))).isUnavailable();
        story.reconnect(List.of(owner1, owner2), List.of(owner3, fallback1));
        story.waitFor(seconds(5));
        assertThat(story.get(fallback1, LUNCH, r(2, STRICT))).hasValues("fish");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A link is slow: requests wait for it only if their node has no other")
    void aLinkIsSlow(QuorumMode mode) {
        start(3);
        story.slowLink(owner1, owner2, millis(100));
        assertThat(millisOfWrite("soup", mode)).isLessThan(10);
        story.slowLink(owner1, owner3, millis(100));
        assertThat(millisOfWrite("fish", mode)).isBetween(200L, mode == STRICT ? 410L : 210L);
        story.waitUntil(() -> holds(owner2, "fish"), seconds(20));
    }

    private long millisOfWrite(String value, QuorumMode mode) {
        long before = story.now();
        story.put(owner1, LUNCH, value, w(2, mode));
        return story.now() - before;
    }
}
