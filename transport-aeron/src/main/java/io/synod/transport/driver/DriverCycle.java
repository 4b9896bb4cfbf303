// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.ErrorHandler;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Runs a media driver that has no threads, and visits only what has work. Aeron's own cycle, the <i>full cycle</i>,
 * visits every socket, publication and image, which costs more than sending a short message. So {@link #receive} reads
 * only the sockets that have a datagram, and {@link #send} sends only from the publications that have been written.
 * <p>
 * Everything else is left to the full cycle: timers, windows, NAKs, and opening and closing streams. It runs
 * <ul>
 * <li>once in each {@link #INTERVAL_NS};</li>
 * <li>when one of the driver's clients has sent a command;</li>
 * <li>when a socket has received anything but a probe or the next data of a stream;</li>
 * <li>when so many bytes have moved since the last one that a window could soon close;</li>
 * <li>in every step after a loss, and while single steps move that many bytes.</li>
 * </ul>
 * One thread at a time may use this class.
 */
public final class DriverCycle
{
    /** No longer than the shortest sleep of an idle thread, so that each sleep that times out serves the timers. */
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The most passes of each kind per step, so that the thread's other work is not starved. */
    private static final int MAX_PASSES = 8;

    private final ByteBuffer buffer =
        BufferUtil.allocateDirectAligned(EmbeddedDriver.MAX_DATAGRAM_LENGTH, BitUtil.CACHE_LINE_LENGTH);
    private final BurstSender bursts;
    private final ErrorHandler errorHandler;
    private ReceiveEndpoint[] sockets = new ReceiveEndpoint[0];
    private NetworkPublication[] publications = new NetworkPublication[0];

    // Set when the driver has been launched.
    private IntSupplier fullCycle;
    private RingBuffer commands;
    private NanoClock clock;
    private CachedNanoClock receiverClock;
    private CachedNanoClock senderClock;
    private AtomicCounter bytesReceived;
    private AtomicCounter bytesSent;
    /** Half of the smallest window: a stream that moves less between two full cycles does not wait for one. */
    private int bulkBytes;

    private boolean isFullCycleDue = true;
    private long commandsPosition;
    private long intervalEndNs;
    private long bytesInStep;
    private long bytesSinceFullCycle;
    /** The number of intervals, including the current one, in which each step runs a full cycle. */
    private int urgentIntervals;
    private int firstPublication;

    /** {@code bursts} is null without UDP offload. */
    public DriverCycle(final BurstSender bursts, final ErrorHandler errorHandler)
    {
        this.bursts = bursts;
        this.errorHandler = errorHandler;
    }

    /** {@code newFullCycle} runs Aeron's agents once, and {@code newCommands} has the commands of their clients. */
    void start(final MediaDriver.Context context, final IntSupplier newFullCycle, final RingBuffer newCommands)
    {
        fullCycle = newFullCycle;
        commands = newCommands;
        clock = context.nanoClock();
        receiverClock = context.receiverCachedNanoClock();
        senderClock = context.senderCachedNanoClock();
        bytesReceived = context.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
        bytesSent = context.systemCounters().get(SystemCounterDescriptor.BYTES_SENT);
        bulkBytes = Math.min(context.initialWindowLength(), LogBufferDescriptor.TERM_MIN_LENGTH / 2) / 2;
        intervalEndNs = clock.nanoTime();
    }

    void add(final ReceiveEndpoint socket)
    {
        sockets = ArrayUtil.add(sockets, socket);
    }

    void remove(final ReceiveEndpoint socket)
    {
        sockets = ArrayUtil.remove(sockets, socket);
    }

    void add(final NetworkPublication publication)
    {
        publications = ArrayUtil.add(publications, publication);
    }

    void remove(final NetworkPublication publication)
    {
        publications = ArrayUtil.remove(publications, publication);
    }

    /** Makes the next {@link #send} run a full cycle. */
    void requestFullCycle()
    {
        isFullCycleDue = true;
    }

    /** Makes each {@link #send} run a full cycle, for at least an interval. */
    void requestFullCycles()
    {
        urgentIntervals = 2;
    }

    /** Reads the sockets that the {@link SocketWatcher} has found ready. Returns the bytes received. */
    public int receive()
    {
        int bytes = 0;
        for (final ReceiveEndpoint socket : sockets)
        {
            for (int pass = 0; pass < MAX_PASSES && socket.isReady(); pass++)
            {
                bytes += read(socket);
            }
        }
        return bytes;
    }

    private int read(final ReceiveEndpoint socket)
    {
        try
        {
            receiverClock.update(clock.nanoTime());
            final int bytes = socket.read(buffer);
            bytesReceived.getAndAddRelease(bytes);
            bytesInStep += bytes;
            return bytes;
        }
        catch (final Throwable ex)
        {
            // Mapped memory on a full file system throws an Error, which is no reason to stop the driver.
            errorHandler.onError(ex);
            return 0;
        }
    }

    /** Sends what has been written, and then runs a full cycle if one is due. Returns about the bytes moved. */
    public int send()
    {
        final long nowNs = clock.nanoTime();
        senderClock.update(nowNs);
        final int bytes = sendWritten(nowNs);
        bytesInStep += bytes;
        if (bytesInStep >= bulkBytes)
        {
            requestFullCycles();
        }
        bytesSinceFullCycle += bytesInStep;
        bytesInStep = 0;
        if (nowNs - intervalEndNs >= 0)
        {
            intervalEndNs = nowNs + INTERVAL_NS;
            urgentIntervals = Math.max(0, urgentIntervals - 1);
            isFullCycleDue = true;
        }
        isFullCycleDue |=
            urgentIntervals > 0 || bytesSinceFullCycle >= bulkBytes || commands.producerPosition() != commandsPosition;
        return isFullCycleDue ? bytes + runFullCycles() : bytes;
    }

    /** Repeats, because one of Aeron's agents often leaves work to another, such as sending a status message. */
    private int runFullCycles()
    {
        bytesSinceFullCycle = 0;
        int work = 0;
        for (int pass = 0; pass < MAX_PASSES && isFullCycleDue; pass++)
        {
            isFullCycleDue = false;
            commandsPosition = commands.producerPosition();
            final int moved = fullCycle.getAsInt();
            isFullCycleDue |= moved > 0;
            work += moved;
        }
        return work;
    }

    /** Sends one datagram or burst from each publication in turn, so that they share the congestion window. */
    private int sendWritten(final long nowNs)
    {
        final NetworkPublication[] all = publications;
        firstPublication = firstPublication + 1 < all.length ? firstPublication + 1 : 0;
        int bytes = 0;
        boolean hasMore = true;
        for (int pass = 0; pass < MAX_PASSES && hasMore; pass++)
        {
            hasMore = false;
            for (int i = firstPublication; i < firstPublication + all.length; i++)
            {
                final NetworkPublication publication = all[i < all.length ? i : i - all.length];
                final int sent = Publications.hasUnsent(publication) ? sendNext(publication, nowNs) : 0;
                hasMore |= sent > 0 && Publications.hasUnsent(publication);
                bytes += sent;
            }
            final int inBursts = bursts == null ? 0 : bursts.doWork();
            hasMore |= inBursts > 0;
            bytes += inBursts;
        }
        bytesSent.getAndAddRelease(bytes);
        return bytes;
    }

    private int sendNext(final NetworkPublication publication, final long nowNs)
    {
        try
        {
            return Publications.sendNext(publication, nowNs);
        }
        catch (final Throwable ex)
        {
            errorHandler.onError(ex);
            return 0;
        }
    }
}
