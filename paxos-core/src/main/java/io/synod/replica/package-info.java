// SPDX-License-Identifier: Apache-2.0
/**
 * The logic of one member of a Multi-Paxos group. {@link io.synod.replica.Replica} is the only entry point, and
 * delegates to one class per role.
 *
 * <pre>
 *   node  --- offer, doWork, ... ---&gt; Replica    --+--&gt; Follower    promises, accepts, learns, catches up
 *   peers --- onX ------------------&gt; PeerInputs --+--&gt; Candidate   collects promises, recovers slots
 *                                                  +--&gt; Leader      proposes, replicates, decides, hands over
 *
 *   MemberRole   which of the three this member has now, and every transition
 *   LocalLog     this member's copy of the log, and the responses that wait for its disk
 *   Heartbeats   periodic status messages to peers
 * </pre>
 *
 * May import: role, session, port, quorum, protocol.
 */
@Internal
package io.synod.replica;

import io.synod.annotation.Internal;
