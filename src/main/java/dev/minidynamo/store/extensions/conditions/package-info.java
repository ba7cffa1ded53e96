/**
 * Conditional writes (compare-and-set, P18), which the Dynamo paper does not have. The entry point
 * is {@code ConditionalWriteCoordinator}. Read the other classes in this order:
 *
 * <ol>
 *   <li>Agreement: {@code PaxosAttempt} has the six steps, and {@code ConditionalPut} decides what
 *       to propose for a client. Safety depends on these classes alone, and on their {@code
 *       StrictRounds}.
 *   <li>Waiting: {@code AttemptRunner} repeats attempts. A request waits for earlier requests of
 *       its node in a {@code WriterQueue}, and for other nodes at the {@code TurnKeeper}, but only
 *       for {@code ContendedKeys}. {@code BallotBackoff} covers the cases in which two writers
 *       still go ahead at once.
 *   <li>Upkeep: {@code ProposalSweeper} finishes what dead coordinators have left.
 * </ol>
 *
 * <p>The formats are with all other formats: {@code HiddenKey} is in the package {@code model}, and
 * {@code Ballot}, {@code Proposal} and the messages are in {@code protocol}.
 */
@NullMarked
package dev.minidynamo.store.extensions.conditions;

import org.jspecify.annotations.NullMarked;
