package dev.minidynamo.simulation.promises.lostdisk;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.membership.identity.ClusterIdentity;
import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * P1, P5 and P13. Operators copy and move data folders, and start new clusters beside old nodes.
 */
@Execution(ExecutionMode.CONCURRENT)
class ACopyIsNotItsOriginalTest {

    private static final Key SEAT = key("seat");
    private static final List<Integer> THREE = List.of(N1, N2, N3);

    private static ClusterId idOf(Story story, int node) {
        return story.node(node).catchUp().clusterIdentity().id();
    }

    private static void assertRejected(WriteOutcome outcome, String reason) {
        assertThat(outcome).isRejected();
        assertThat(outcome.toString()).contains(reason);
    }

    private static void awaitSettled(Story story) {
        story.waitFor(seconds(1));
        story.waitUntil(story::isSettled, seconds(30));
    }

    /**
     * Only n3 still has the booking. {@code --join} gives n2 its id, so only the catch-up is left.
     */
    @ParameterizedTest(name = "by cp -r: {0}, n3 is silent: {1}")
    @CsvSource({"true, false", "true, true", "false, true"})
    void aRestoredNodeSkipsNoOwnerEvenAfterARestart(boolean plain, boolean silent) {
        Story story = Story.ofNodes(3).withJoin().productionTimes().start();
        FolderCopy copy = plain ? story.copyFolder(N2) : story.backUp(N2);
        story.kill(N1);
        story.put(N2, SEAT, "Ann", w(2, STRICT));
        story.kill(N2);
        story.kill(N3);
        story.replaceFolder(N2, copy);
        if (silent) {
            story.cut(List.of(N3), List.of(N1, N2));
        }
        story.startAndWait(N1);
        story.startAndWait(N2);
        story.waitUntil(() -> idOf(story, N2) != null, seconds(5));
        story.waitFor(millis(100));
        story.restart(N2);

        assertThat(story.happens(() -> story.hasCaughtUp(N2), seconds(30))).isFalse();
        assertThat(story.get(N1, SEAT, r(2, STRICT))).isUnavailable();
        story.healNetwork();
        story.startAndWait(N3);
        awaitSettled(story);
        assertThat(story.get(N1, SEAT, r(2, STRICT))).hasValues("Ann");
    }

    /** Leaves the booking only on n2 and n3, and stops all nodes. */
    private static void bookWithoutN1AndStopAll(Story story) {
        story.kill(N1);
        story.put(N2, SEAT, "Ann", w(2, STRICT));
        story.kill(N2);
        story.kill(N3);
    }

    private static void assertN2WaitsForN3(Story story) {
        story.startAndWait(N1);
        story.startAndWait(N2);
        assertThat(story.happens(() -> story.hasCaughtUp(N2), seconds(30))).isFalse();
        assertThat(story.get(N1, SEAT, r(2, STRICT))).isUnavailable();
        story.startAndWait(N3);
        awaitSettled(story);
        assertThat(story.get(N1, SEAT, r(2, STRICT))).hasValues("Ann");
    }

    @Test
    void aBackupIsRecognisedAmongTheFilesOfItsFolder() {
        Story story = Story.ofNodes(3).withJoin().productionTimes().start();
        FolderCopy backup = story.backUp(N2);
        bookWithoutN1AndStopAll(story);

        story.copyOverFolder(N2, backup);

        assertN2WaitsForN3(story);
        assertThat(story.disk(N2).paths()).doesNotContain("kv/is-backup");
    }

    @ParameterizedTest(name = "the later folder was empty: {0}")
    @ValueSource(booleans = {false, true})
    void aNodeInItsFormerFolderSkipsNoOwner(boolean wiped) {
        Story story = Story.ofNodes(3).productionTimes().start();
        FolderCopy former = story.snapshot(N2);
        if (wiped) {
            story.restartWithEmptyDisk(N2);
        } else {
            story.moveFolder(N2);
        }
        awaitSettled(story);
        story.waitFor(seconds(1));
        bookWithoutN1AndStopAll(story);

        story.replaceFolder(N2, former);

        assertN2WaitsForN3(story);
    }

    /** n1 has missed the move, so only n3 knows of it, and n3 starts late. */
    @Test
    void aNodeThatHearsLateOfItsLaterFolderCatchesUp() {
        Story story = Story.ofNodes(3).n(2).r(1).w(2).withJoin().productionTimes().start();
        FolderCopy former = story.snapshot(N2);
        FolderCopy ofN1 = story.snapshot(N1);
        story.moveFolder(N2);
        awaitSettled(story);
        story.waitFor(seconds(1));
        THREE.forEach(story::kill);
        story.replaceFolder(N1, ofN1);
        story.replaceFolder(N2, former);
        story.startAndWait(N1);
        story.startAndWait(N2);
        story.waitUntil(() -> story.hasCaughtUp(N2), seconds(15));
        int before = story.node(N2).store().watermark().incarnation();

        story.startAndWait(N3);

        story.waitUntil(() -> !story.hasCaughtUp(N2), seconds(5));
        awaitSettled(story);
        assertThat(story.node(N2).store().watermark().incarnation()).isNotEqualTo(before);
        assertThat(story.node(N3).header().incarnations().replaced()).isEmpty();
    }

    @Test
    void aNodeThatHasMissedAMoveAccusesNobody() {
        Story story = Story.ofNodes(3).productionTimes().start();
        story.put(N1, SEAT, "Ann", w(3));
        story.waitFor(seconds(1));
        byte[] unaware = story.disk(N1).file("kv/incarnations").bytes();
        story.moveFolder(N2);
        awaitSettled(story);
        THREE.forEach(story::kill);
        story.disk(N1).put("kv/incarnations", unaware);

        story.startAndWait(N1);
        story.startAndWait(N2);
        story.waitFor(seconds(5));

        assertThat(story.get(N1, SEAT, r(2, STRICT))).hasValues("Ann");
    }

    @Test
    void emptyNodesBesideOneCopyWaitUntilTheOperatorNamesIt() {
        Story story = Story.ofNodes(3).start();
        story.put(N1, SEAT, "Ann", w(3));
        story.moveFolder(N3);
        List.of(N1, N2).forEach(story::restartWithEmptyDisk);
        story.waitFor(seconds(20));

        for (int node : THREE) {
            assertRejected(story.tryPut(node, SEAT, w(1)), "n3 has a copy of the data");
            assertThat(story.node(node).status().problems().toString())
                    .contains("--join=127.0.0.1:9003")
                    .doesNotContain("network", "reach");
        }
        story.join(N1, N3);
        story.restart(N1);
        awaitSettled(story);
        assertThat(story.get(N2, SEAT, r(3, STRICT))).hasValues("Ann");
    }

    /** Each node is full, and lacks keys that the others have. */
    private static Story fullCluster() {
        Story story =
                Story.ofNodes(3)
                        .productionTimes()
                        .withoutAntiEntropy()
                        .stores((node, store) -> store.withIndexBytes(20_000 + 2_000L * node))
                        .start();
        int keys = 0;
        while (story.tryPut(N3, key("key-" + keys), w(1)) instanceof WriteOutcome.Written) {
            keys++;
        }
        assertThat(story.holds(N1, key("key-" + (keys - 1)))).isFalse();
        return story;
    }

    @Test
    void aMoveCompletesNoPartitionThatAFullNodeHadYetToFetch() {
        Story story = fullCluster();
        story.restartWithEmptyDisk(N1);
        story.waitFor(seconds(30));
        assertThat(story.node(N1).catchUp().pendingPartitions()).isPositive();

        THREE.forEach(story::moveFolder);
        story.waitFor(seconds(30));

        assertThat(story.hasCaughtUp(N1)).isTrue();
        assertThat(story.node(N1).catchUp().pendingPartitions()).isPositive();
    }

    @ParameterizedTest(name = "moved nodes: {0}")
    @ValueSource(ints = {1, 3})
    void onlyAWholeClusterThatHasMovedMayLackKeysForWhichItHasNoRoom(int moved) {
        Story story = fullCluster();

        THREE.subList(0, moved).forEach(story::moveFolder);
        story.waitFor(seconds(30));

        assertThat(story.hasCaughtUp(N1)).isTrue();
        assertThat(story.node(N1).catchUp().pendingPartitions() == 0).isEqualTo(moved == 3);
    }

    @ParameterizedTest(name = "copied once more: {0}")
    @ValueSource(booleans = {false, true})
    void aCopyOfAWholeClusterLeavesNoTraceInTheOriginal(boolean again) {
        Story real = Story.ofNodes(3).start();
        real.put(N1, SEAT, "Ann", w(3));
        real.waitFor(seconds(1));
        int incarnation = real.node(N1).store().watermark().incarnation();
        Story copy = real.fork(THREE.stream().map(real::copyFolder).toList());
        copy.mayBreak("I2", "the original cluster has written the first value");
        copy.startAll();
        awaitSettled(copy);
        copy.put(N1, SEAT, "test", w(3));
        copy.waitFor(seconds(1));
        real.waitFor(copy.now() - real.now());

        real.machine(N3).runInFolder(again ? copy.copyFolder(N3) : copy.snapshot(N3));
        real.waitFor(seconds(10));

        assertThat(real.node(N1).status().problems().toString())
                .contains("another cluster than that of n3");
        real.machine(N3).returnToOwnFolder();
        awaitSettled(real);
        assertThat(real.get(N1, SEAT, r(3))).hasValues("Ann");
        assertThat(real.node(N1).store().watermark().incarnation())
                .as("the incarnation that only the copy has seen replaced")
                .isEqualTo(incarnation);
    }

    @Test
    void aMovedClusterKeepsItsHintsAndRefusesItsOldBackups() {
        Story story = Story.ofNodes(3).productionTimes().start();
        FolderCopy backup = story.backUp(N2);
        ClusterId before = idOf(story, N1);
        story.kill(N3);
        story.put(N1, SEAT, "Ann", w(2));
        story.waitFor(seconds(1));

        THREE.forEach(story::moveFolder);
        story.waitFor(seconds(20));

        assertThat(story.node(N1).hints().status().count()).isEqualTo(1);
        assertRejected(story.tryPut(N1, key("early"), w(1)), "n3 has not answered");
        story.startAndWait(N3);
        awaitSettled(story);
        assertThat(idOf(story, N1)).isNotEqualTo(before);
        assertThat(idOf(story, N1).family()).isEqualTo(before.family());
        story.waitUntil(() -> !story.node(N1).catchUp().clusterIdentity().isNew(), seconds(5));
        story.waitUntil(() -> !story.node(N3).catchUp().clusterIdentity().isNew(), seconds(5));
        story.restore(N2, backup);
        story.waitFor(seconds(15));
        assertThat(story.node(N2).status().problems().toString())
                .contains("with an empty one", "export --data-dir");
        assertRejected(story.tryPut(N2, key("refused"), w(1)), "is a copy");
        story.restartWithEmptyDisk(N2);
        awaitSettled(story);
        assertThat(story.get(N2, SEAT, r(3, STRICT))).hasValues("Ann");
    }

    /** The file of the empty founder lacks n4, which has joined. */
    @Test
    void anEmptyNodeAmongCopiesTakesTheirRingAndFamily() {
        Story story = Story.ofNodes(3).spares(1).start();
        story.moveToMembers(N1, N2, N3, N4);
        awaitSettled(story);
        story.put(N1, SEAT, "Ann", w(3));
        ClusterId before = idOf(story, N1);

        story.restartWithEmptyDisk(N1);
        List.of(N2, N3, N4).forEach(story::moveFolder);
        awaitSettled(story);

        assertThat(idOf(story, N1).family()).isEqualTo(before.family());
        assertThat(story.node(N1).ring().nodes()).hasSize(4);
        assertThat(story.get(N1, SEAT, r(3, STRICT))).hasValues("Ann");
    }

    @Test
    void aBackupFromBeforeTheClusterGrewFoundsNoCluster() {
        Story story = Story.ofNodes(1).spares(2).n(1).r(1).w(1).start();
        FolderCopy backup = story.backUp(N1);
        story.restartAllWithMembers(N1, N2, N3);
        story.waitFor(seconds(10));
        awaitSettled(story);

        story.restore(N1, backup);
        awaitSettled(story);

        assertThat(idOf(story, N1)).isEqualTo(idOf(story, N2));
    }

    @ParameterizedTest(name = "moved: {0}")
    @ValueSource(booleans = {false, true})
    void twoNodesBesideOneOriginalWaitUntilTheOperatorNamesIt(boolean moved) {
        Story story = Story.ofNodes(3).start();
        story.put(N1, SEAT, "Ann", w(3));
        List.of(N1, N2).forEach(moved ? story::moveFolder : story::restartWithEmptyDisk);
        story.waitFor(seconds(20));

        assertRejected(story.tryPut(N1, SEAT, w(1)), "--join=");
        assertThat(story.node(N2).status().problems().toString())
                .contains("n3 has the data of an existing cluster", "--join=");
        story.join(N1, N3);
        story.restart(N1);
        awaitSettled(story);
        assertThat(story.get(N2, SEAT, r(3, STRICT))).hasValues("Ann");
    }

    @Test
    void aNewClusterIgnoresAForgottenNodeWhichThenServesNoClients() {
        Story story = Story.ofNodes(3).spares(1).start();
        story.moveToMembers(N1, N2, N3, N4);
        awaitSettled(story);
        ClusterId old = idOf(story, N4);

        THREE.forEach(story::restartWithEmptyDisk);
        story.waitFor(seconds(10));

        assertThat(idOf(story, N1)).isNotNull().isNotEqualTo(old);
        assertRejected(story.tryPut(N4, SEAT, w(1)), "different clusters");
        assertThat(story.get(N4, SEAT, r(1))).isUnavailable();
    }

    @ParameterizedTest(name = "copies: {0}")
    @ValueSource(booleans = {false, true})
    void aDrawnIdReachesAllMembersWheneverTheyRestart(boolean copies) {
        for (long millis = 0; millis < 800; millis += millis < 5 ? 1 : 150) {
            Story story = copies ? Story.ofNodes(3).start() : Story.ofNodes(3).notStarted();
            if (copies) {
                THREE.forEach(story::moveFolder);
            } else {
                story.startAll();
            }
            story.waitUntil(() -> story.isUp(N1) && idOf(story, N1) != null, seconds(10));
            story.waitFor(millis);

            THREE.forEach(node -> story.cutPowerFor(node, millis(100)));

            awaitSettled(story);
            story.end();
        }
    }

    @Test
    void aCopyThatHasCaughtUpRestartsLikeAnOriginal() {
        Story story = Story.ofNodes(3).start();
        story.put(N1, SEAT, "Ann", w(3));
        story.moveFolder(N2);
        awaitSettled(story);

        story.kill(N3);
        story.restart(N2);
        story.waitFor(seconds(5));

        assertThat(story.get(N1, SEAT, r(2, STRICT))).hasValues("Ann");
    }

    @Test
    void joinDoesNotVouchForDataWithoutAnId() {
        Story story = Story.ofNodes(3).withJoin().start();
        story.put(N1, SEAT, "Ann", w(3));
        story.kill(N2);
        story.kill(N3);
        FolderCopy folder = story.snapshot(N2);
        folder.files().keySet().removeAll(List.of("cluster-id", "kv/origin"));
        story.replaceFolder(N2, folder);

        story.startAndWait(N2);
        story.waitFor(seconds(5));

        assertRejected(story.tryPut(N2, SEAT, w(1)), "has no cluster id");
        story.startAndWait(N3);
        awaitSettled(story);
        assertThat(idOf(story, N2)).isEqualTo(idOf(story, N1));
    }

    @Test
    void theRingOfACopyDoesNotReachItsOriginal() {
        Story story = Story.ofNodes(4).start();
        ClusterIdentity original = story.node(N1).catchUp().clusterIdentity();
        Membership ring = story.node(N1).ring().members();
        List<Request> handled = new ArrayList<>();

        original.restrict(
                        (_, request, _) -> handled.add(request),
                        original.claim().with(ClusterClaim.Status.COPIED))
                .handle(
                        SimClusterSpec.id(N2),
                        new Request.ShareRing(ring.without(SimClusterSpec.id(N4))),
                        _ -> {});

        assertThat(handled).containsExactly(new Request.ShareRing(ring));
    }

    @Test
    void aNodeThatAnotherClusterOutnumbersListsNoKeys() {
        FolderCopy foreign = Story.ofNodes(3).seed(77).start().snapshot(N3);
        Story story = Story.ofNodes(3).start();

        story.restore(N3, foreign);
        story.waitFor(seconds(15));

        assertThat(story.waitForAnswer(story.clientOf(N3).list(10, r(1)), seconds(10)).toString())
                .contains("different clusters");
    }

    @ParameterizedTest(name = "the disk is full: {0}")
    @ValueSource(booleans = {false, true})
    void aCleanStopRenewsTheMarkerIfItCan(boolean full) {
        Story story = Story.ofNodes(3).start();
        String marker =
                story.disk(N2).paths().stream()
                        .filter(path -> path.startsWith("kv/marker."))
                        .findAny()
                        .orElseThrow();
        if (full) {
            story.fillDisk(N2);
        }
        AtomicBoolean stopped = new AtomicBoolean();

        story.node(N2).stop(() -> stopped.set(true));
        story.waitUntil(stopped::get, seconds(5));

        assertThat(story.disk(N2).paths().contains(marker)).isEqualTo(full);
        story.restart(N2);
        story.waitFor(seconds(1));
        assertThat(story.node(N2).store().status().start().notes().toString())
                .doesNotContain("copy");
    }

    @Test
    void aCopyStartsOnAFullDisk() {
        Story story = Story.ofNodes(3).start();
        story.put(N1, SEAT, "Ann", w(3));
        story.moveFolder(N2);
        story.fillDisk(N2);

        awaitSettled(story);

        assertThat(story.get(N2, SEAT, r(3))).hasValues("Ann");
    }
}
