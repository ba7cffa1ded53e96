package dev.minidynamo.store.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.storage.wal.GroupCommitQueue.QueuedRecord;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("P12: what waits for the disk is bounded by bytes")
class GroupCommitQueueTest {

    private final LogOptions options = LogOptions.defaults("kv", 1).withMaxQueueBytes(1 << 20);
    private final GroupCommitQueue queue = new GroupCommitQueue(options);

    private int offerUntilRefused(boolean urgent) {
        int taken = 0;
        while (queue.offer(waiting(urgent))) {
            taken++;
        }
        return taken;
    }

    private static QueuedRecord waiting(boolean urgent) {
        return new QueuedRecord(
                new byte[64 << 10], urgent, (position, frameBytes) -> {}, (diskFull, why) -> {});
    }

    @Test
    void urgentRecordsFindRoomWhereOthersDoNot() {
        assertThat(offerUntilRefused(false)).isEqualTo(15);
        assertThat(queue.bytes()).isLessThanOrEqualTo(1 << 20);
        assertThat(offerUntilRefused(true)).isEqualTo(16);
        assertThat(queue.bytes()).isLessThanOrEqualTo(2 << 20);
    }

    @Test
    void whatIsTakenOutMakesRoom() {
        offerUntilRefused(false);
        assertThat(queue.take(SegmentHeader.BYTES)).isNotEmpty();
        assertThat(queue.offer(waiting(false))).isTrue();
        queue.drainWith(queue.take(SegmentHeader.BYTES));
        assertThat(queue.bytes()).isZero();
    }

    @Test
    void aRecordAloneIsTakenHoweverLargeItIs() {
        GroupCommitQueue small = new GroupCommitQueue(options.withMaxQueueBytes(1));
        assertThat(small.offer(waiting(false))).isTrue();
        assertThat(small.offer(waiting(false))).isFalse();
    }
}
