// SPDX-License-Identifier: Apache-2.0
/**
 * Links a member's replica with its state machine: the work of their two threads, and the messages between them. This
 * package starts no threads. A member provides a thread for {@link io.synod.applier.ApplierAgent}, whereas the
 * simulator runs both sides on a single thread.
 *
 * <pre>
 *   replica thread                                applier thread
 *   MachineBridge ---&gt; PendingQueries               ApplierAgent ---&gt; MachineQueries, MachineSnapshots
 *            \---&gt; ApplierMailbox &lt;---/
 *                  ApplierInbox (to the state machine), ApplierOutbox (from it)
 * </pre>
 *
 * May import: server, feed, machine, retention, and the modules below this one.
 */
@Internal
package io.synod.applier;

import io.synod.annotation.Internal;
