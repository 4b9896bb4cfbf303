// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The connections that receive commands, each on a stream of its own. Whoever works for all receives for one more of
 * them: beside connections that are polled all the time, a subscriber that rests now and then would seldom get its
 * turn.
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

    /** Receives for a connection, and for the next other one. */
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
