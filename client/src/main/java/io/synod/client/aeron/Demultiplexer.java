// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import io.synod.transport.aeron.CommandsStream;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.client.SubscriptionCredit;

/**
 * Tracks the connections that share a process's channels, and moves each received frame into its connection's inbox.
 * Except where noted, only the thread that is running the {@link SharedChannels} may call these methods.
 * <p>
 * Members send commands to all subscriptions to named logs on a single <i>shared stream</i>. Each frame moves to its
 * inbox immediately, so that a slow subscriber delays no other. Flow control credit limits the size of each inbox.
 */
final class Demultiplexer
{
    static final int MAX_WINDOW = 1 << 20;

    /**
     * The sum of all subscriptions' flow control windows, in bytes. More than 512 subscriptions exceed it, because each
     * still gets the minimum window.
     */
    private static final int ALL_WINDOWS = 16 << 20;
    /** The maximum number of polls per {@link #receiveShared}. Each poll reads from only one member. */
    private static final int MAX_POLLS = 16;
    private static final int FRAGMENT_LIMIT = 64;

    private final OpenChannels channels;
    private final Long2ObjectHashMap<ClientConnection> connections = new Long2ObjectHashMap<>();
    /** The connections that receive commands on a dedicated stream. */
    private final List<ClientConnection> subscribers = new ArrayList<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final FrameHandler answers = this::onReply;
    private final ControlledFrameHandler sharedCommands = this::onSharedCommands;
    /** Null until the first subscription to a named log, and while the channels are closed. */
    private CommandsStream sharedStream;
    private int sharedSubscriptions;
    private volatile int window = MAX_WINDOW;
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

    /** The credit that each subscription on the shared stream grants its member. Any thread may call this. */
    int window()
    {
        return window;
    }

    /** Opens the shared stream unless it is open, and returns it. */
    CommandsStream openShared()
    {
        if (sharedStream == null)
        {
            sharedStream = channels.openCommands();
        }
        return sharedStream;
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
            countShared(1);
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
            countShared(-1);
        }
        subscribers.remove(connection);
        count = connections.size();
    }

    private void countShared(final int change)
    {
        sharedSubscriptions += change;
        final int share = ALL_WINDOWS / Math.max(1, sharedSubscriptions);
        window = Math.max(SubscriptionCredit.INITIAL, Math.min(MAX_WINDOW, share));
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
        final CommandsStream open = sharedStream;
        sharedStream = null;
        CloseHelper.close(open);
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
            channels.wakeDriverIfMany(receiveShared()) +
            receiveDedicated(caller) + (hasTransferred ? receiveForWaiting() : 0);
    }

    private void onReply(final DirectBuffer buffer, final int offset, final int length)
    {
        final ClientConnection connection = connections.get(ReplyAdapter.connectionId(buffer, offset, length));
        if (connection != null)
        {
            connection.onReply(buffer, offset, length);
        }
    }

    private int receiveShared()
    {
        int received = 0;
        for (int i = 0; sharedStream != null && i < MAX_POLLS; i++)
        {
            final int fragments = sharedStream.poll(sharedCommands, FRAGMENT_LIMIT);
            if (fragments == 0)
            {
                break;
            }
            received += fragments;
        }
        return received;
    }

    private boolean onSharedCommands(final DirectBuffer buffer, final int offset, final int length)
    {
        final ClientConnection connection = connections.get(ReplyAdapter.connectionId(buffer, offset, length));
        if (connection != null)
        {
            connection.onSharedCommands(buffer, offset, length);
        }
        return true;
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
