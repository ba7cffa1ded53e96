/**
 * Decides whether this node may answer a read of a key, and if not, fetches what it lacks. Other
 * packages use it through {@link dev.minidynamo.store.catchup.CatchUpManager}.
 *
 * <p>Quorums work only if an owner still has every write that it acknowledged. A lost disk, an old
 * backup or a change of the ring breaks that, so the node refuses reads until it has caught up. It
 * accepts writes all the time. Two state machines decide: a node answers all reads of a key if it
 * is {@code CAUGHT_UP} and the key's partition is {@code READY}.
 *
 * <h2>The states of a node</h2>
 *
 * <p>{@code NodeState} says whether the node can trust its folder as a whole. The folder decides in
 * which state the node starts.
 *
 * <pre>{@code
 * folder looks current     down beyond the grace     empty folder     records of
 *         |                period, or had not             |           unknown keys lost
 *         v                caught up                      |               |
 *     UNCHECKED                        |                  |               |
 *         | PEERS_ARE_SILENT           |                  |               |
 *         v                            v                  v               v
 *      CUT_OFF                        AWAY              BLANK          DAMAGED
 *
 * UNCHECKED, CUT_OFF   --- FOLDER_IS_CURRENT ----------------> CAUGHT_UP
 * UNCHECKED, CUT_OFF   --- FOLDER_IS_OLD, MISSED_A_REMOVAL --> AWAY
 * AWAY, BLANK, DAMAGED --- COMPARED_ALL ---------------------> CAUGHT_UP
 * CAUGHT_UP            --- MISSED_A_REMOVAL -----------------> AWAY
 * }</pre>
 *
 * <p>A node that is {@code CUT_OFF} answers sloppy reads. In the other states before {@code
 * CAUGHT_UP}, it answers none. When a node becomes {@code AWAY}, {@code BLANK} or {@code DAMAGED},
 * all its partitions get the event {@code DATA_LOST}.
 *
 * <h2>The states of a partition</h2>
 *
 * <p>{@code PartitionState} says what is left to do for one partition. To <b>compare</b> means to
 * fetch missing writes from the other owners on the current ring. To <b>copy</b> means to fetch
 * them from the owners on the ring before a change.
 *
 * <pre>{@code
 *                                    DATA_LOST
 * NOT_OWNED --GAINED--> TO_COPY --------------------> TO_COMPARE_AND_COPY
 *                        |   ^  <--------------------   |     |   ^
 *                COPIED, |   |    COMPARED_WITH_FEW     |     |   |
 *        COPY_NOT_NEEDED |   | COPY_NEEDED              |    (1) (2)
 *                        v   |                          |     |   |
 *                        READY <--COMPARED_WITH_ENOUGH--+     |   |
 *                        |   ^                                v   |
 *                        |   +---- COMPARED_WITH_ENOUGH, -- TO_COMPARE
 *                        |         COMPARED_WITH_FEW            ^
 *                        +-------------- DATA_LOST -------------+
 *
 * (1) COPIED, COPY_NOT_NEEDED    (2) COPY_NEEDED    GIVEN_UP always leads to NOT_OWNED.
 * }</pre>
 *
 * <p>A partition that is {@code TO_COPY} although the node has owned it all the time allows sloppy
 * reads. This happens when the quorums change.
 *
 * <h2>Examples with N=3 and W=2</h2>
 *
 * <p><b>A restart.</b> The node is {@code UNCHECKED}, and a file says that its partitions are
 * {@code READY}. Its peers have not seen it with more data than it has, so it is {@code CAUGHT_UP}
 * as soon as they have answered. It compares nothing; hints and anti-entropy bring the writes that
 * it missed.
 *
 * <p><b>A lost disk.</b> The node is {@code BLANK}, and all its partitions are {@code TO_COMPARE}.
 * It compares each one with N-W+1 = 2 other owners, and waits if one of these is down. It refuses
 * all reads until the last partition is {@code READY}, and is then {@code CAUGHT_UP}. The nodes of
 * a new cluster are all {@code BLANK}; {@code SyncSourceSelector} says how they get started.
 *
 * <p><b>A restored backup.</b> The node is {@code AWAY} at once if the backup is older than the
 * grace period. Otherwise it is {@code UNCHECKED}, and becomes {@code AWAY} when the first peer
 * answers. If tombstones were removed that the backup knows nothing of, the node first sets its
 * older values aside, because they may have been deleted. Then it goes on as after a lost disk, but
 * fetches only what differs. If it reaches no peer, it is {@code CUT_OFF} after three seconds. A
 * snapshot of a whole disk is treated in the same way if a peer has seen the node with more data.
 *
 * <p><b>A join.</b> The new node starts {@code BLANK}, but owns nothing yet, and so is {@code
 * CAUGHT_UP} at once. When the members add it to the ring, the partitions that it gains are {@code
 * TO_COPY}. Each one becomes {@code READY} when the node has copied it from two of its three
 * earlier owners, so the node answers for more and more keys. A read of a partition that is {@code
 * TO_COPY} makes the node copy that partition at once. The other members stay {@code CAUGHT_UP}. A
 * partition that one of them gives up is {@code NOT_OWNED} there, and its copies are deleted once
 * all owners have them. The change ends when no member has anything left to copy or to hand over.
 *
 * <p><b>A damaged record.</b> The node stays {@code CAUGHT_UP}. Only the partition of the record is
 * {@code TO_COMPARE}, and refuses reads meanwhile.
 *
 * <h2>Reading order</h2>
 *
 * <ol>
 *   <li>{@code NodeState} and {@code PartitionState} have the transitions, without side effects.
 *   <li>{@code NodeStateTracker} and {@code PartitionStateTracker} hold the current states, and
 *       write the files that a restart needs.
 *   <li>{@code CatchUpLoop} collects events, and starts the work that the states call for.
 *   <li>{@code FolderAgeCheck} and {@code FolderHistoryCheck} find out whether the folder is old.
 *   <li>{@code OutdatedCellDropper} drops, {@code PartitionComparer} compares, {@code
 *       PartitionTransfer} and {@code OnDemandPartitionCopier} copy, and {@code OwnershipHandoff}
 *       hands over.
 * </ol>
 */
@NullMarked
package dev.minidynamo.store.catchup;

import org.jspecify.annotations.NullMarked;
