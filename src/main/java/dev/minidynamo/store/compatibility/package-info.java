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
 *   <li>While a member is not known to support conditional writes, such a write waits briefly and
 *       then fails ({@code AttemptRunner}). Messages about turns go only to peers that know them.
 * </ul>
 *
 * <p>No header says whether a peer knows the requests for lists and for changes of the ring. An
 * older peer rejects them, and the sender gets a reply for which {@code Reply.isUnknownRequest} is
 * true. {@code PageRequester} then asks for a list in the older form, and {@code
 * RingChangeCoordinator} refuses the change, unless it removes dead members. An older peer rejects
 * the whole batch that contains such a request, so the server's {@code HttpTransport} and {@code
 * PeerQueue} send lists in separate batches.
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
