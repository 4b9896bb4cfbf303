// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The connections that receive commands, each on a dedicated stream. The thread that does the shared work also receives
 * for one other connection each time. Otherwise connections that are polled continuously would starve a subscriber that
 * sleeps now and then.
 */
final class Subscribers
{
    private final List<ClientConnection> all = new ArrayList<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private int next;

    void add(final ClientConnection connection)
    {
        all.add(connection);
    }

    void remove(final ClientConnection connection)
    {
        all.remove(connection);
    }

    /** Any thread may call this. */
    void onWaiting(final int change)
    {
        waiting.addAndGet(change);
    }

    /** Receives for all connections whose thread sleeps in a blocking poll, which wakes those that get commands. */
    int receiveForWaiting(final int fragmentLimit)
    {
        int received = 0;
        for (int i = 0; waiting.get() > 0 && i < all.size(); i++)
        {
            received += all.get(i).isWaiting() ? all.get(i).receiveCommands(fragmentLimit) : 0;
        }
        return received;
    }

    /** Receives for a connection, and for one other in round-robin order. */
    int receive(final ClientConnection connection, final int fragmentLimit)
    {
        final int received = connection.receiveCommands(fragmentLimit);
        if (all.isEmpty())
        {
            return received;
        }
        next = (next + 1) % all.size();
        final ClientConnection other = all.get(next);
        return other == connection ? received : received + other.receiveCommands(fragmentLimit);
    }
}
