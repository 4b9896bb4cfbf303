// SPDX-License-Identifier: Apache-2.0
/**
 * A member of one replicated log, which has no threads itself.
 *
 * <pre>
 *   Member ---&gt; MemberDuty      on the replica thread: Formation, then ReplicaState (replica, ClientService)
 *          ---&gt; SyncerAgent     syncs the journal
 *          ---&gt; FeederAgent     serves remote subscriptions, on orders from AeronResponseLinks
 *          ---&gt; ApplierAgent    the state machine; talks to the replica thread through ApplierMailbox
 *          ---&gt; LocalSubscription, on an application's thread
 *
 *   ReplicaState ---&gt; ClientCallbacks   what clients' requests need from the member
 *                ---&gt; ReplicaStatus     metrics and status responses
 *                ---&gt; MachinePort       the replica thread's work for a state machine, if there is one
 * </pre>
 *
 * May import: environment, its subpackages, applier, server, retention, machine, feed, clock, handle, runtime, and the
 * modules that this module depends on.
 */
@Internal
package io.synod.member;

import io.synod.annotation.Internal;
