// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.ArrayList;
import java.util.List;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import io.synod.transport.CountedFrames;
import io.synod.transport.aeron.CommandChannel;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.client.SubscriptionCredit;

/**
 * Tracks a loop's connections, and passes each received frame to its connection.
 * <p>
 * Members send commands to all subscriptions with credit on a single <i>shared stream</i>. Each frame leaves it
 * immediately, so that a slow subscriber delays no other. Flow control credit limits what a connection has to keep.
 */
final class Demultiplexer
{
    static final int MAX_WINDOW = 1 << 20;
    static final int FRAGMENT_LIMIT = 64;

    /**
     * The sum of all subscriptions' flow control windows, in bytes. More than 512 subscriptions exceed it, because each
     * still gets the minimum window.
     */
    private static final int ALL_WINDOWS = 16 << 20;
    /** The maximum number of polls per {@link #receiveShared}. Each poll reads from only one member. */
    private static final int MAX_POLLS = 16;
    private static final int MANY_SUBSCRIPTIONS = 100;

    final SpareStreams spares = new SpareStreams();

    private final OpenChannels channels;
    private final Schedule schedule;
    private final Long2ObjectHashMap<ClientConnection> connections = new Long2ObjectHashMap<>();
    /** The connections whose dedicated streams do not report arrivals. */
    private final List<ClientConnection> polled = new ArrayList<>();
    private final FrameHandler replies = this::onReply;
    private final ControlledFrameHandler sharedCommands = this::onSharedCommands;
    /** Null until the first subscription with credit, and while the channels are closed. */
    private CommandChannel sharedStream;
    private int sharedSubscriptions;

    Demultiplexer(final OpenChannels channels, final Schedule schedule)
    {
        this.channels = channels;
        this.schedule = schedule;
    }

    int count()
    {
        return connections.size();
    }

    /** The credit that each subscription on the shared stream grants its member. */
    int window()
    {
        final int share = ALL_WINDOWS / Math.max(1, sharedSubscriptions);
        return Math.max(SubscriptionCredit.INITIAL, Math.min(MAX_WINDOW, share));
    }

    void countShared(final int change)
    {
        sharedSubscriptions += change;
    }

    /** Opens the shared stream unless it is open, and returns it. */
    CommandChannel openShared()
    {
        if (sharedStream == null)
        {
            sharedStream = channels.openCommands();
        }
        return sharedStream;
    }

    /** Makes frames on a dedicated stream lead to a visit of its connection. */
    void watch(final ClientConnection connection, final CommandChannel stream)
    {
        if (!stream.notifyArrivals(() -> schedule.markReady(connection.task)))
        {
            polled.add(connection);
        }
    }

    void add(final ClientConnection connection)
    {
        connections.put(connection.connectionId(), connection);
    }

    void remove(final ClientConnection connection)
    {
        connections.remove(connection.connectionId());
        polled.remove(connection);
    }

    List<CountedFrames> adaptersOf(final long connectionId)
    {
        final ClientConnection connection = connections.get(connectionId);
        return connection == null ? List.of() : connection.adapters();
    }

    List<LoopTask> tasks()
    {
        return connections.values().stream().map(connection -> connection.task).toList();
    }

    void markAllReady()
    {
        for (final ClientConnection connection : connections.values())
        {
            schedule.markReady(connection.task);
        }
    }

    /** Makes all connections check their timers. Many subscriptions leave that to the visits for their heartbeats. */
    void sweep()
    {
        for (final ClientConnection connection : connections.values())
        {
            if (sharedSubscriptions < MANY_SUBSCRIPTIONS || !connection.hasRecentFrame())
            {
                schedule.markReady(connection.task);
            }
        }
    }

    /** Gives each connection a new id, and opens its command stream. Call this after the channels were opened. */
    void renewAll()
    {
        for (final LoopTask task : tasks())
        {
            task.connection.renew();
            schedule.markReady(task);
        }
    }

    /** Closes all command streams, even if the channels have failed. */
    void closeStreams()
    {
        connections.values().forEach(ClientConnection::closeCommands);
        polled.clear();
        spares.closeAll();
        if (sharedStream != null)
        {
            CloseHelper.quietClose(sharedStream);
            sharedStream = null;
        }
    }

    int receive()
    {
        int received = channels.pollReplies(replies, FRAGMENT_LIMIT) + receiveShared();
        for (int i = 0; i < polled.size(); i++)
        {
            received += polled.get(i).pollCommands();
        }
        return received;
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
}
