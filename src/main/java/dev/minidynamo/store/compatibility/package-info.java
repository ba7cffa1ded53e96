/**
 * What a node does for a peer that runs an older release, as during a rolling upgrade.
 *
 * <p>{@code PeerCapabilities} answers what a peer can do, from the headers of its messages. The
 * other parts ask it before they use something that an older release lacks:
 *
 * <ul>
 *   <li>While a member has no purge horizon, no tombstone is removed ({@code TombstoneReaper}), and
 *       clients get contexts in their plain form ({@code Node}).
 *   <li>While a member does not report the cost of its dead entries, no tombstone is removed early.
 *   <li>Conditional writes wait until every member is known to support them ({@code
 *       AttemptRunner}), and messages about turns go only to peers that know them.
 * </ul>
 *
 * <p>No header says whether a peer knows the requests for lists and for changes of the ring. An
 * older peer rejects them, and the sender gets a reply for which {@code Reply.isUnknownRequest} is
 * true. {@code PageRequester} then asks for a list in the older form, and {@code
 * RingChangeCoordinator} refuses the change, unless it removes dead members.
 *
 * <p>{@code UpdateRequestHandler} answers the request with which older coordinators write siblings.
 *
 * <p>Older data folders are read in {@code storage}, and {@code RemovalProposer} in {@code
 * tombstones} covers the removals that they have not recorded. The first release's JSON routes are
 * in the server's {@code LegacyReplicaController}.
 */
@NullMarked
package dev.minidynamo.store.compatibility;

import org.jspecify.annotations.NullMarked;
