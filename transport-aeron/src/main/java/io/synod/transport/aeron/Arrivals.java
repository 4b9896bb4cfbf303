// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.File;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntConsumer;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

import io.synod.protocol.Ballot;
import io.synod.transport.client.CommandsAdapter;
import io.synod.transport.driver.StreamWatchers;

/**
 * Counts what each member sends on a {@link CommandChannel}, before it forms whole messages. On a narrow link, one
 * message can take longer than the member timeout, and so can the retransmission of one datagram. Any thread may read
 * the counts.
 */
final class Arrivals
{
    /** Stands for a member whose first frame has not been polled yet. */
    private static final int UNKNOWN = Ballot.MAX_MEMBER_ID + 1;

    /** By Aeron's session id. The polling thread has a copy, in which a lookup does not allocate. */
    private final Map<Integer, Sender> senders = new ConcurrentHashMap<>();
    private final Int2ObjectHashMap<Sender> polled = new Int2ObjectHashMap<>();
    /** Written by the media driver, unless that runs in another process. */
    private final AtomicLongArray datagrams = new AtomicLongArray(UNKNOWN + 1);
    private final AtomicLongArray heldBytes = new AtomicLongArray(UNKNOWN + 1);
    /** Written by the polling thread. */
    private final AtomicLongArray commandBytes = new AtomicLongArray(UNKNOWN + 1);
    private final Runnable unwatch;
    private volatile Runnable action = () -> {};

    private final class Sender implements IntConsumer
    {
        private volatile int memberId = UNKNOWN;
        private long position;
        private boolean isInCommands;

        @Override
        public void accept(final int heldLength)
        {
            add(datagrams, memberId, 1);
            add(heldBytes, memberId, heldLength);
            onArrival();
        }
    }

    Arrivals(final File driverDirectory, final int streamId)
    {
        unwatch = StreamWatchers.add(driverDirectory, streamId, this::senderOf);
    }

    /** Sets an action for each new sender, and for each datagram if the media driver is in this process. */
    void runOnArrival(final Runnable newAction)
    {
        action = newAction;
    }

    void onArrival()
    {
        action.run();
    }

    private Sender senderOf(final int sessionId)
    {
        return senders.computeIfAbsent(sessionId, id -> new Sender());
    }

    void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        Sender sender = polled.get(header.sessionId());
        if (sender == null)
        {
            sender = senderOf(header.sessionId());
            polled.put(header.sessionId(), sender);
        }
        if (header.position() <= sender.position)
        {
            // A fragment is polled again if its frame was declined.
            return;
        }
        sender.position = header.position();
        if ((header.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) != 0)
        {
            sender.isInCommands = CommandsAdapter.isCommands(buffer, offset, length);
            final int memberId = CommandsAdapter.memberId(buffer, offset, length);
            if (sender.memberId == UNKNOWN && memberId >= 0 && memberId < UNKNOWN)
            {
                sender.memberId = memberId;
            }
        }
        add(commandBytes, sender.memberId, sender.isInCommands ? length : 0);
    }

    void forget(final int sessionId)
    {
        senders.remove(sessionId);
        polled.remove(sessionId);
    }

    private static void add(final AtomicLongArray counts, final int memberId, final int amount)
    {
        counts.setRelease(memberId, counts.getPlain(memberId) + amount);
    }

    /** The datagrams that may have come from a member, including heartbeats and those that follow a lost one. */
    long datagrams(final int memberId)
    {
        return datagrams.getAcquire(memberId) + datagrams.getAcquire(UNKNOWN);
    }

    /**
     * The bytes of a member's Commands messages, for any subscription on this stream. Datagrams that wait for a lost
     * one count too, and again when they are polled.
     */
    long commandBytes(final int memberId)
    {
        return commandBytes.getAcquire(memberId) + heldBytes.getAcquire(memberId) + heldBytes.getAcquire(UNKNOWN);
    }

    void close()
    {
        unwatch.run();
    }
}
