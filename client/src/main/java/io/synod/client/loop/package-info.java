// SPDX-License-Identifier: Apache-2.0
/**
 * The loop that owns a client's transport, connections and cores, and the appenders and subscriptions that reach it
 * through rings. It has no thread, socket or clock of its own. See docs/internals/client-loop.md.
 *
 * <pre>
 *   The application's threads         The loop
 *   RemoteAppender     --- rings ---  RequestTask    ---&gt; RemoteClient ---&gt; ClientCore
 *   RemoteSubscription --- ring ----  SubscriberTask ---&gt; SubscriberCore
 *   NamedSubscription  --- fields --  PositionTask   ---&gt; ClientCore
 *                                          each has a ClientConnection
 *   LoopHost           --- steps ---  ClientLoop     ---&gt; Schedule, Demultiplexer, OpenChannels
 *                                                                                     +---&gt; ClientTransport
 * </pre>
 *
 * May import: client, client.sharing, handle, and the modules below this one.
 */
@Internal
package io.synod.client.loop;

import io.synod.annotation.Internal;
