// SPDX-License-Identifier: Apache-2.0
/**
 * Appenders and subscriptions over Aeron. The thread that polls an appender or subscription does all its work. That
 * thread also sends and receives for the other connections that share the same channels.
 *
 * <pre>
 *   RemoteClient        ---&gt; ClientCore      \
 *   RemoteSubscription  ---&gt; SubscriberCore   &gt;---&gt; AeronMemberLinks ---&gt; ClientConnection
 *   NamedSubscription   ---&gt; ClientCore      /                               |
 *                                                              all share SharedChannels
 *                                                                            |
 *                                                    OpenChannels, Demultiplexer, MemberDirectory, WorkTurns
 * </pre>
 *
 * A connection to a named log follows a LogRoute: see docs/internals/many-logs-clients.md.
 * <p>
 * May import: client, client.sharing, handle, and the modules below this one.
 */
@Internal
package io.synod.client.aeron;

import io.synod.annotation.Internal;
