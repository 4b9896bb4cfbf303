// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.client.aeron.ClientConnection;
import io.synod.client.aeron.PollingThreads;
import io.synod.client.aeron.SharedChannels;

/** The connections of a process to its cluster. They share what needs a thread or a socket. */
final class RemoteConnections
{
    /** Those that poll these connections all the time. */
    final PollingThreads threads;
    private final SharedChannels channels;

    RemoteConnections(final ClientConfig config)
    {
        threads = PollingThreads.ofClient(config.transport());
        channels = new SharedChannels(
            config.transport(), config.members(), config.clientIdentity(), config.responseHost(), error ->
            {
                // Nothing to do: unreachable members are tried again, and the adapters count malformed messages.
            }, threads);
    }

    /** Opens a connection; the first polls connect it. */
    ClientConnection open()
    {
        return channels.newConnection();
    }
}
