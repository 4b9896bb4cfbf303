// SPDX-License-Identifier: Apache-2.0
/**
 * The logic of a client, without threads, sockets and clocks: which member leads, which requests are not acknowledged,
 * and how far a subscription is.
 *
 * <pre>
 *   ClientCore ----&gt; SessionRequest, RequestWindow, QueryCore, AdminRequests     SubscriberCore
 *          \                                                                       /
 *           +----------------------&gt;  Members, MemberLinks  &lt;---------------------+
 * </pre>
 *
 * May import: io.synod's handlers, feed, the transport's messages for clients, protocol.
 */
package io.synod.client;
