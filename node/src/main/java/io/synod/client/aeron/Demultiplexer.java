// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.client.ReplyAdapter;

/**
 * Tracks the connections that share a process's channels, and moves each received frame into its connection's inbox.
 * Except where noted, only the thread that is running the {@link SharedChannels} may call these methods.
 */
final class Demultiplexer
{
    private static final int FRAGMENT_LIMIT = 64;

    private final OpenChannels channels;
    private final Long2ObjectHashMap<ClientConnection> connections = new Long2ObjectHashMap<>();
    private final SharedCommands sharedCommands = new SharedCommands(connections::get);
    /** The connections that receive commands on a dedicated stream. */
    private final List<ClientConnection> subscribers = new ArrayList<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final FrameHandler answers = this::onAnswer;
    private int next;
    private volatile int count;

    Demultiplexer(final OpenChannels channels)
    {
        this.channels = channels;
    }

    /** The number of connections. Any thread may call this. */
    int count()
    {
        return count;
    }

    SharedCommands sharedCommands()
    {
        return sharedCommands;
    }

    void add(final ClientConnection connection)
    {
        connections.put(connection.connectionId(), connection);
        count = connections.size();
    }

    void subscribe(final ClientConnection connection)
    {
        if (connection.sharesCommands())
        {
            sharedCommands.count(1);
        }
        else
        {
            subscribers.add(connection);
        }
    }

    void remove(final ClientConnection connection)
    {
        if (connections.remove(connection.connectionId()) != null && connection.sharesCommands())
        {
            sharedCommands.count(-1);
        }
        subscribers.remove(connection);
        count = connections.size();
    }

    /** Gives each connection a new id, and reopens its command stream. Call this after the channels were reopened. */
    void renewAll()
    {
        final List<ClientConnection> all = new ArrayList<>(connections.values());
        connections.clear();
        for (final ClientConnection connection : all)
        {
            connection.renewId();
            connections.put(connection.connectionId(), connection);
        }
        all.forEach(connection -> connection.openCommandsAgain(channels));
    }

    void closeCommands()
    {
        connections.values().forEach(ClientConnection::closeCommands);
        sharedCommands.close();
    }

    /** Counts the threads that wait for commands: pass 1 when a wait begins, -1 when it ends. Thread-safe. */
    void onWaiting(final int change)
    {
        waiting.addAndGet(change);
    }

    /**
     * Receives the responses and the shared command stream for all connections, and polls some dedicated streams.
     *
     * @param caller the connection whose thread is running the channels.
     * @param hasTransferred whether the transport has just done work, so that sleeping subscribers may have commands.
     */
    int receive(final ClientConnection caller, final boolean hasTransferred)
    {
        return channels.pollReplies(answers, FRAGMENT_LIMIT) +
            channels.wakeDriverIfMany(sharedCommands.receive(FRAGMENT_LIMIT)) +
            receiveDedicated(caller) + (hasTransferred ? receiveForWaiting() : 0);
    }

    private void onAnswer(final DirectBuffer buffer, final int offset, final int length)
    {
        final ClientConnection connection = connections.get(ReplyAdapter.connectionId(buffer, offset, length));
        if (connection != null)
        {
            connection.onAnswer(buffer, offset, length);
        }
    }

    /**
     * Polls the dedicated stream of this connection, and that of one other connection in round-robin order. Without the
     * second poll, connections that are polled continuously would starve a subscriber that sleeps now and then.
     */
    private int receiveDedicated(final ClientConnection connection)
    {
        final int received = connection.receiveCommands(FRAGMENT_LIMIT);
        if (subscribers.isEmpty())
        {
            return received;
        }
        next = (next + 1) % subscribers.size();
        final ClientConnection other = subscribers.get(next);
        return other == connection ? received : received + other.receiveCommands(FRAGMENT_LIMIT);
    }

    /** Polls the streams of all connections whose threads sleep in a blocking poll. New commands wake such a thread. */
    private int receiveForWaiting()
    {
        int received = 0;
        for (int i = 0; waiting.get() > 0 && i < subscribers.size(); i++)
        {
            received += subscribers.get(i).isWaiting() ? subscribers.get(i).receiveCommands(FRAGMENT_LIMIT) : 0;
        }
        return received;
    }
}
