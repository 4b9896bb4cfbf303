// SPDX-License-Identifier: Apache-2.0
/**
 * The logic of a client, without threads, sockets or clocks. It tracks the leader, the unacknowledged requests, and
 * the position of a subscription.
 *
 * <pre>
 *   ClientCore ----&gt; SessionRequest, PendingCommands, QueryCore, AdminRequests   SubscriberCore
 *          \                                                                       /
 *           +----------------------&gt;  Members, MemberLinks  &lt;---------------------+
 * </pre>
 *
 * May import: io.synod's handlers, the transport's messages for clients, protocol.
 */
@Internal
package io.synod.client;

import io.synod.annotation.Internal;
