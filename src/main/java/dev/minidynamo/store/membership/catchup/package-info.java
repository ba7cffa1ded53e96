/**
 * Decides whether this node may answer a read of a key, and if not, fetches what it lacks. Other
 * packages use it through {@link dev.minidynamo.store.membership.catchup.CatchUpManager}.
 *
 * <p>Quorums work only if an owner still has every write that it acknowledged. A lost disk, an old
 * backup or a change of the ring breaks that, so the node refuses reads until it has caught up. It
 * accepts writes all the time. Two state machines decide: a node answers all reads of a key if it
 * is {@code CAUGHT_UP} and the key's partition is {@code READY}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <b>sloppy read</b> is the default kind of read. Unlike a strict read, it may return an
 *       old value.
 *   <li>The <b>grace period</b> is the time for which tombstones are normally kept, ten days by
 *       default.
 *   <li>To <b>compare</b> a partition is to fetch missing writes from its other owners on the
 *       current ring.
 *   <li>To <b>copy</b> a partition is to fetch it from its owners on the ring before a change.
 *   <li>To <b>hand over</b> a partition is to send its keys to the current owners, and then to
 *       delete them. A former owner does this. Its counters call each stored key a copy.
 * </ul>
 *
 * <h2>The states of a node</h2>
 *
 * <p>{@code NodeState} says whether the node can trust its folder as a whole. The folder decides in
 * which state the node starts.
 *
 * <pre>{@code
 * folder looks current     down beyond the grace     empty folder     log damaged,
 *         |                period, a copy, or             |           keys not known
 *         v                had not caught up              |               |
 *     UNCHECKED                        |                  |               |
 *         | PEERS_ARE_SILENT           |                  |               |
 *         v                            v                  v               v
 *      CUT_OFF                        AWAY              BLANK          DAMAGED
 *
 * UNCHECKED, CUT_OFF   --- FOLDER_IS_CURRENT ----------------> CAUGHT_UP
 * UNCHECKED, CUT_OFF   --- FOLDER_IS_OLD, MISSED_A_REMOVAL --> AWAY
 * AWAY, BLANK, DAMAGED --- COMPARED_ALL ---------------------> CAUGHT_UP
 * CAUGHT_UP            --- MISSED_A_REMOVAL -----------------> AWAY
 * UNCHECKED, CUT_OFF,
 * CAUGHT_UP            --- FOLDER_WAS_REPLACED --------------> AWAY
 * }</pre>
 *
 * <p>{@code AWAY} means that the folder is outdated, whether the node was down for long or was
 * restored from a backup.
 *
 * <p>A node that is {@code CUT_OFF} answers sloppy reads, except in partitions that it has to
 * compare, and in new ones that it has to copy. In the other states before {@code CAUGHT_UP}, a
 * node answers no reads, unless it is {@code BLANK} and knows of no cluster yet.
 *
 * <p>When a node becomes {@code AWAY}, {@code BLANK} or {@code DAMAGED}, all its partitions get the
 * event {@code DATA_LOST}. {@code COMPARED_ALL} follows once no partition is left to compare, even
 * if some are still to be copied. It also follows if only a lack of disk space or memory keeps the
 * node from finishing. In both cases, the unfinished partitions keep their own states, which decide
 * about reads.
 *
 * <h2>The states of a partition</h2>
 *
 * <p>{@code PartitionState} says what is left to do for one partition. When the node starts, a
 * partition that it does not own is {@code NOT_OWNED}. An owned partition is {@code READY} if a
 * file lists it as complete, and otherwise {@code TO_COMPARE}. If a change of the ring was
 * unfinished, the node instead resumes the copying and comparing that were left.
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
 * <p>{@code COMPARED_WITH_ENOUGH} means that N-W+1 of the compared owners may answer reads, so one
 * of them had each acknowledged write. {@code COMPARED_WITH_FEW} means that fewer may answer, for
 * example because they are catching up too, and that the node has fetched all that it can get from
 * the current owners. The earlier owners may have more, so a copy that was needed is still needed.
 *
 * <p>A partition that is {@code TO_COPY} although the node has owned it all the time allows sloppy
 * reads. This happens when the quorums change, and the node reports it as {@code FEWER_READS}.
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
 * all reads until it has compared the last partition, and is then {@code CAUGHT_UP}. The nodes of a
 * new cluster are all {@code BLANK}. They compare nothing until every member has answered, and
 * meanwhile answer sloppy reads of the keys that they hold; see {@code FoundingCheck}.
 *
 * <p><b>A new machine.</b> The node goes on as after a lost disk. But it compares nothing while a
 * member that is up looks for it at another address, where the old machine may still run.
 *
 * <p><b>A restored backup, or a copy of the folder.</b> The node is {@code AWAY} at once, and
 * compares nothing until it has its cluster's id again; see {@code ClusterIdentity}. If tombstones
 * were removed that the backup knows nothing of, the node first sets its older values aside,
 * because they may have been deleted. Then it goes on as after a lost disk, but fetches only what
 * differs.
 *
 * <p><b>The old folder after a move.</b> The node is {@code UNCHECKED}, and becomes {@code AWAY} as
 * soon as it meets a peer that has seen it in the new folder. It then catches up like a copy.
 *
 * <p><b>A snapshot of the whole disk.</b> The node is {@code UNCHECKED}, and becomes {@code AWAY}
 * if a peer has seen it with more data. An {@code UNCHECKED} node that reaches no peer is {@code
 * CUT_OFF} after three seconds.
 *
 * <p><b>A long outage.</b> The node is {@code AWAY}. It does not wait for an owner that is down if
 * the remaining owner has been up for ten seconds and has to catch up too.
 *
 * <p><b>A join.</b> The new node starts {@code BLANK}, but owns nothing yet, and so is {@code
 * CAUGHT_UP} at once. When the members add it to the ring, the partitions that it gains are {@code
 * TO_COPY}. Each one becomes {@code READY} when the node has copied it from two of its three
 * earlier owners, so the node answers for more and more keys. A read of a partition that is {@code
 * TO_COPY} makes the node copy that partition at once. The other members stay {@code CAUGHT_UP}. A
 * partition that one of them gives up is {@code NOT_OWNED} there. The member hands it over, and
 * deletes each key once all owners have it. {@code AntiEntropyScheduler} starts this work from its
 * timer. The change ends when no member has anything left to copy or to hand over.
 *
 * <p><b>A join after a loss.</b> A node that started empty or outdated may learn of a ring to which
 * it has not agreed since its start. It may have stored writes on that ring before and lost them,
 * so the partitions that it gains are {@code TO_COMPARE_AND_COPY}, and it compares its other
 * partitions again. The same happens if the ring changes while a member is {@code AWAY}, {@code
 * BLANK} or {@code DAMAGED}.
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
 *   <li>{@code FolderAgeCheck}, {@code FormerFolderCheck} and {@code FolderHistoryCheck} find out
 *       whether the folder is old.
 *   <li>{@code OutdatedCellDropper} drops, {@code PartitionComparer} compares, {@code
 *       PartitionTransfer} and {@code OnDemandPartitionCopier} copy, and {@code OwnershipHandoff}
 *       hands over.
 * </ol>
 */
@NullMarked
package dev.minidynamo.store.membership.catchup;

import org.jspecify.annotations.NullMarked;
