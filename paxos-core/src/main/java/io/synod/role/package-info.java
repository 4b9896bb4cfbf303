// SPDX-License-Identifier: Apache-2.0
/**
 * The parts of the protocol, each a small state machine that does not know the replica. The package {@code replica}
 * passes results from one part to the next. A few parts use others directly: for example, {@code DurabilityGate} has a
 * {@code PromiseStream}, and {@code Elector} has {@code Links}.
 *
 * <pre>
 *   Acceptor        what was promised and accepted                 DurabilityGate  defers responses until durable
 *   PromiseStream   headers of a promise, part by part             Learner         what is decided, applied to sessions
 *   Campaign        phase 1 and the recovered slots                Elector, Links  who is alive, when to campaign
 *   Proposer        makes batches of commands                      Pipeline        window and votes of phase 2
 *   PeerCursor      what one peer has been sent, and has accepted
 *   CatchUp         fetches missing decided slots                  FillSource      sends them to peers that fetch
 *   HandOver        transfer of leadership                         Jitter          random numbers from a seed
 * </pre>
 *
 * May import: session, port, quorum, protocol.
 */
@Internal
package io.synod.role;

import io.synod.annotation.Internal;
