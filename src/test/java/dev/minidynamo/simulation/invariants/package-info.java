/**
 * The rules that a simulated cluster must keep, after every event and once all faults have ended.
 * Each class states its rules exactly.
 *
 * <ul>
 *   <li>I1, acknowledged writes are not lost: {@link LostWriteChecker}, {@link ConvergenceChecker},
 *       {@link TombstoneOriginChecker}.
 *   <li>I2, only what was written is read: {@link ClientHistoryChecker}, {@link
 *       TombstoneOriginChecker}.
 *   <li>I3, the owners converge: {@link ConvergenceChecker}, {@link LostWriteChecker}.
 *   <li>I4, hints are delivered or reported as lost: {@link LostWriteChecker}, {@link
 *       ConvergenceChecker}.
 *   <li>I5, deleted values stay deleted: {@link StoreHistoryChecker}, {@link ClientHistoryChecker}.
 *   <li>I6, strict requests see one copy: {@link StrictHistoryChecker}.
 *   <li>I7, the version in a store never decreases: {@link StoreHistoryChecker}.
 *   <li>I8, one version has one content: {@link VersionContentChecker}.
 *   <li>I9, rejected writes never appear: {@link ClientHistoryChecker}, {@link
 *       TombstoneOriginChecker}.
 *   <li>I10, only owners hold a key in the end: {@link ConvergenceChecker}.
 *   <li>I11, requests end in time and queues stay within their limits: {@link
 *       ClientHistoryChecker}, {@link ResourceBoundsChecker}.
 *   <li>I12, what is shown or acknowledged is durable: {@link DurabilityChecker}.
 *   <li>I13, a node that keeps refusing does not call itself healthy: {@link HealthChecker}.
 *   <li>I14, no node erases a value, whatever operators do: {@link ErasedValueChecker}.
 *   <li>I15, the cause of each answer is true: {@link CauseChecker}.
 *   <li>P2 and P6, a write keeps its deadline, and does not win after it was given up: {@link
 *       DeadlineChecker}.
 *   <li>P3, healthy nodes serve requests: {@code Simulation}, {@link ClientHistoryChecker}.
 *   <li>P7, tombstones are removed, but not too early: {@link StoreHistoryChecker}, {@link
 *       ConvergenceChecker}.
 *   <li>P8, versions rise and are not from the future: {@link TimestampChecker}, {@link
 *       ClientHistoryChecker}.
 *   <li>P9, a full disk stops no node: {@link InvariantMonitor}.
 *   <li>P9, deleted and expired keys give their space back: {@link RoomChecker}.
 *   <li>P15, lists have what reads find: {@link ListChecker}.
 *   <li>P17, clients that wait hear of changes in time and within a budget: {@link WaitingChecker}.
 *   <li>P18, a write takes effect only if its condition holds: {@link ConditionChecker}. Hidden
 *       keys are never listed, and go in the end: {@link ListChecker}, {@link ConvergenceChecker}.
 *       Each writer gets its turn: {@link StarvationChecker}.
 * </ul>
 *
 * <p>{@link StoryMonitor} applies the rules to a story instead of a plan.
 *
 * <p>Keys that keep siblings have no order of all writes. For them, S1 to S5 ({@link
 * SiblingHistoryChecker}, {@link SiblingBoundsChecker}) replace all rules except I3, I11 and I15.
 *
 * <p>With {@code sync=interval(T)}, a power loss takes a node back to what it must have synced
 * ({@link UnsyncedDataTracker}). I1, I4, I7 and I12 then excuse only what the node lost before it
 * had to be synced. For I5 and P7, all owners hold a delete when all have synced it. I6 leaves out
 * the answers after the first power loss.
 */
package dev.minidynamo.simulation.invariants;
