// SPDX-License-Identifier: Apache-2.0
/**
 * A reading of the trace against the rules of {@code docs/internals/spec/Synod.tla}, written from the model and not
 * from the code: what a run did, line by line, has to be something that the model allows.
 *
 * <pre>
 *   line --&gt; TraceLine --&gt; TraceChecker: is the action enabled? --&gt; TracedCluster
 *   TracedCluster --&gt; TracedMember --&gt; AcceptorState   in memory, and the same on disk
 *                 --&gt; TracedBallot --&gt; PromiseSearch   owner, promises, recovery end, proposals, votes
 *                 --&gt; DecidedSlots                     what anyone took to be decided
 * </pre>
 *
 * May import: protocol (ballots only).
 */
package io.synod.simulator.trace;
