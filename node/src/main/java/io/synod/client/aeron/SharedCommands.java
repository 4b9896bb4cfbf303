// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.function.LongFunction;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.transport.aeron.CommandsStream;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.client.SubscriptionCredit;

/**
 * The single stream on which members send commands to all of this process's subscriptions to named logs. Each frame
 * moves to its connection's inbox immediately, so that a slow subscriber delays no other. Flow control credit limits
 * the size of each inbox. Only the thread that runs the shared channels may use this class.
 */
final class SharedCommands
{
    static final int MAX_WINDOW = 1 << 20;

    /**
     * The bytes that are divided among the flow control windows of all subscriptions. The total is exceeded with more
     * than 512 subscriptions, because each still gets the minimum window.
     */
    private static final int ALL_WINDOWS = 16 << 20;
    /** The maximum number of polls per {@link #receive}. Each poll reads from only one member. */
    private static final int MAX_POLLS = 16;

    private final LongFunction<ClientConnection> connections;
    private final ControlledFrameHandler handler = this::onFrame;
    /** Null until the first subscription, and while the channels are closed. */
    private CommandsStream stream;
    private int subscriptions;
    private volatile int window = MAX_WINDOW;

    /** {@code connections} finds a connection by its id, or returns null. */
    SharedCommands(final LongFunction<ClientConnection> connections)
    {
        this.connections = connections;
    }

    /** Counts the subscriptions: pass 1 when one opens, and -1 when one closes. */
    void count(final int change)
    {
        subscriptions += change;
        window = Math.max(SubscriptionCredit.INITIAL, Math.min(MAX_WINDOW, ALL_WINDOWS / Math.max(1, subscriptions)));
    }

    /** The credit that each subscription grants its member. Any thread may call this. */
    int window()
    {
        return window;
    }

    /** Opens the stream unless it is open, and returns its id. */
    int open(final OpenChannels channels)
    {
        if (stream == null)
        {
            stream = channels.openCommands();
        }
        return stream.streamId();
    }

    int receive(final int fragmentLimit)
    {
        int received = 0;
        for (int i = 0; stream != null && i < MAX_POLLS; i++)
        {
            final int count = stream.poll(handler, fragmentLimit);
            if (count == 0)
            {
                break;
            }
            received += count;
        }
        return received;
    }

    private boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final ClientConnection connection = connections.apply(ReplyAdapter.connectionId(buffer, offset, length));
        if (connection != null)
        {
            connection.onSharedCommands(buffer, offset, length);
        }
        return true;
    }

    void close()
    {
        final CommandsStream open = stream;
        stream = null;
        CloseHelper.close(open);
    }
}
