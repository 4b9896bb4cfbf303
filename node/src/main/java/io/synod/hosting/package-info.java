// SPDX-License-Identifier: Apache-2.0
/**
 * A state machine that a member hosts: what its thread and the replica's do for it, and tell each other. There are no
 * threads here: a member has one for {@link io.synod.hosting.ApplierAgent}, and the simulator has both sides in one.
 *
 * <pre>
 *   the replica's thread                       the machine's
 *   MachineHost ---&gt; PendingQueries               ApplierAgent ---&gt; MachineQueries, MachineSnapshots
 *            \---&gt; ApplierMailbox &lt;---/
 * </pre>
 *
 * May import: server, feed, machine, retention, and the modules below this one.
 */
@Internal
package io.synod.hosting;

import io.synod.annotation.Internal;
