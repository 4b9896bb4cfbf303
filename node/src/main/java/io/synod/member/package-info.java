// SPDX-License-Identifier: Apache-2.0
/**
 * A member of one replicated log, without threads of its own.
 *
 * <pre>
 *   Member ---&gt; MemberDuty      on the replica's thread: Formation, then ReplicaState (replica, ClientService)
 *          ---&gt; SyncerAgent     forces the journal
 *          ---&gt; FeederAgent     subscriptions of clients, by orders from AeronResponseLinks
 *          ---&gt; ApplierAgent    the state machine; speaks with the replica's thread through ApplierMailbox
 *          ---&gt; LocalSubscription, on an application's thread
 * </pre>
 *
 * May import: server, feed, machine, hosting, handle, and the modules below this one.
 */
@Internal
package io.synod.member;

import io.synod.annotation.Internal;
