// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

import io.synod.kafka.protocol.MemoryBudget;

/**
 * Sends the responses of one connection. All methods run on the channel's event loop.
 * <p>
 * A producer with acks=0 may exit while its kernel still has megabytes to send. That kernel answers any response with a
 * reset, and discards them. So a response can be held back until the gateway has caught up with the client.
 */
final class ResponseSender
{
    private static final long TICK_MS = 10;
    /**
     * The gateway has caught up once it has been reading for this many ticks in a row. Unlike a duration, a count
     * guarantees that a starved thread has polled the socket.
     */
    private static final int READING_TICKS = 10;
    /** A tick that brings this much may have emptied the socket, but not the client's. It does not count. */
    private static final int BUSY_TICK_BYTES = 32 << 10;
    /** More than a client's socket holds by default. After this much, busy ticks count too. */
    private static final int MAX_BACKLOG_BYTES = 8 << 20;
    private static final int MAX_HELD_BYTES = 256 << 10;

    private final Channel channel;
    private final MemoryBudget memory;
    private final long maxHoldNs;
    private final BooleanSupplier mayLoseRecords;
    /** Responses wait here, because the handler of TLS sends what it has whenever it reads. */
    private final Queue<ByteBuf> queued = new ArrayDeque<>();
    private long queuedBytes;
    /** When the gateway began to send the oldest unsent response. */
    private long writeNs;
    private int unsent;
    /** Null unless responses are held back. */
    private Future<?> ticks;
    /** The ticks to go until the gateway has caught up; 0 while no records are known to be at risk. */
    private int ticksLeft;
    /** Whether the connection has stopped reading at any time since the last tick. */
    private boolean wasPaused;
    /** What was read since the last tick, and before it while responses were held back. */
    private long tickBytes;
    private long backlogBytes;

    /** {@code mayLoseRecords} tells whether the client is sending records without awaiting their responses. */
    ResponseSender(
        final Channel channel, final MemoryBudget memory, final long maxHoldNs, final BooleanSupplier mayLoseRecords)
    {
        this.channel = channel;
        this.memory = memory;
        this.maxHoldNs = maxHoldNs;
        this.mayLoseRecords = mayLoseRecords;
    }

    /** Queues a response. Call {@link #flush} or {@link #flushWhenCaughtUp} afterwards. */
    void add(final ByteBuf response)
    {
        memory.take(response.readableBytes());
        if (unsent++ == 0)
        {
            writeNs = System.nanoTime();
        }
        queued.add(response);
        queuedBytes += response.readableBytes();
    }

    /** Sends all queued responses. */
    void flush()
    {
        if (ticks != null)
        {
            ticks.cancel(false);
            ticks = null;
        }
        ticksLeft = 0;
        if (!queued.isEmpty())
        {
            while (!queued.isEmpty())
            {
                write(queued.remove());
            }
            channel.flush();
        }
    }

    private void write(final ByteBuf response)
    {
        final int length = response.readableBytes();
        queuedBytes -= length;
        channel.write(response).addListener(sent ->
        {
            memory.release(length);
            unsent--;
            writeNs = System.nanoTime();
        });
    }

    /** Sends the queued responses after the next poll of the socket, or later if records are at risk. */
    void flushWhenCaughtUp()
    {
        if (queuedBytes > MAX_HELD_BYTES)
        {
            flush();
            return;
        }
        ticksLeft = mayLoseRecords.getAsBoolean() ? READING_TICKS : ticksLeft;
        if (ticks == null)
        {
            tickBytes = 0;
            backlogBytes = 0;
            ticks = channel.eventLoop().scheduleWithFixedDelay(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Call this when a Produce request starts. A producer that awaits responses does not leave before them. */
    void onProduce(final boolean wantsAcks)
    {
        if (wantsAcks)
        {
            flush();
        }
        else if (ticks != null && ticksLeft == 0)
        {
            ticksLeft = READING_TICKS;
        }
    }

    void onRead(final int bytes)
    {
        tickBytes += bytes;
    }

    /** Call this whenever the connection stops reading, or remains stopped. */
    void onPaused()
    {
        wasPaused = true;
    }

    private void tick()
    {
        final boolean isBehind = ticksLeft == 0 ? mayLoseRecords.getAsBoolean() : wasPaused;
        wasPaused = !channel.config().isAutoRead();
        final boolean isBusy = ticksLeft > 0 && tickBytes >= BUSY_TICK_BYTES && backlogBytes < MAX_BACKLOG_BYTES;
        backlogBytes += tickBytes;
        tickBytes = 0;
        ticksLeft = isBehind ? READING_TICKS : isBusy ? ticksLeft : ticksLeft - 1;
        if (ticksLeft <= 0 || hasWaited(maxHoldNs))
        {
            flush();
        }
    }

    /** Whether a response has been unsent for this long. */
    boolean hasWaited(final long durationNs)
    {
        return unsent > 0 && System.nanoTime() - writeNs > durationNs;
    }
}
