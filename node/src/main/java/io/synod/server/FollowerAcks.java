// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.List;

import io.synod.replica.Replica;
import io.synod.transport.client.AckMode;

/**
 * Follows the {@link AckMode} that clients ask for. A follower acknowledges the commands that its own client has sent
 * to the leader, as soon as they are in its session table. It does so only while it decides early, because it would
 * otherwise be slower than the leader. This class makes those acknowledgements due, and {@link DueReplies} sends them.
 */
final class FollowerAcks
{
    private final Replica replica;
    private final ConnectionTable connections;
    private long checkedThrough;

    FollowerAcks(final Replica replica, final ConnectionTable connections)
    {
        this.replica = replica;
        this.connections = connections;
    }

    /** Called for a keep-alive of the connection's session. The client has the outcomes through {@code confirmed}. */
    void onKeepAlive(final Connection connection, final AckMode mode, final long confirmed)
    {
        if (connection.ackMode == AckMode.NONE && mode != AckMode.NONE)
        {
            // The client's member has fallen behind, so send what was left to it.
            connection.ackedThrough = Math.min(connection.ackedThrough, confirmed);
        }
        connections.use(connection, mode);
        if (mode == AckMode.FROM_LOG && replica.decidesEarly())
        {
            connection.ackedThrough = confirmed;
            takeDecided(connection);
        }
    }

    void work()
    {
        final List<Connection> fromLog = connections.ackedFromLog();
        if (!fromLog.isEmpty() && replica.decidedThrough() != checkedThrough && replica.decidesEarly())
        {
            checkedThrough = replica.decidedThrough();
            for (int i = 0; i < fromLog.size(); i++)
            {
                takeDecided(fromLog.get(i));
            }
        }
    }

    private void takeDecided(final Connection connection)
    {
        final long decided = replica.sessions().expectedRequestId(connection.sessionId) - 1;
        if (decided > connection.ackedThrough)
        {
            connection.takenThrough = Math.max(connection.takenThrough, decided);
            connections.wake(connection);
        }
    }
}
