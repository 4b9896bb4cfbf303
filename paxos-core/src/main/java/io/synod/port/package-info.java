// SPDX-License-Identifier: Apache-2.0
/**
 * The interfaces between the core and the code that runs it. The replica calls {@link io.synod.port.Journal} to store
 * and {@link io.synod.port.Outbox} to send; neither may call back. The transport calls {@link io.synod.port.Inbox}.
 *
 * <pre>
 *   Replica --- append, read ---&gt; Journal  --- later: onDurable ------&gt; the same Replica
 *           --- sendX ----------&gt; Outbox   --- network, Inbox.onX ----&gt; another member's Replica
 * </pre>
 *
 * May import: protocol.
 */
@Internal
package io.synod.port;

import io.synod.annotation.Internal;
