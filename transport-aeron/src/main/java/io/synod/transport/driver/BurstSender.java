// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import io.aeron.driver.NetworkPublication;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;

/**
 * Sends the backlog of a stream in {@link Burst}s, which saves system calls. Aeron's sender offers only one datagram
 * per stream in each duty cycle. If more data is waiting, {@link SendEndpoint} declines that datagram and defers the
 * stream to this class. After the cycle, this class pulls one datagram after another from the stream, and each passes
 * flow and congestion control as usual. This class never waits for more data. It is used only by the driver's sender
 * thread.
 */
public final class BurstSender
{
    /** The limit per stream and cycle, so that other streams and the member's other work are not starved. */
    private static final int MAX_BYTES = 256 << 10;

    private final Burst burst = new Burst();
    private final List<SendEndpoint> endpoints = new ArrayList<>();
    private final List<StreamFlow> flows = new ArrayList<>();
    private final ErrorHandler errorHandler;
    /** The socket that the datagrams in the burst are for. */
    private SendEndpoint owner;
    private InetSocketAddress address;
    private boolean isGathering;

    private BurstSender(final ErrorHandler errorHandler)
    {
        this.errorHandler = errorHandler;
    }

    /** Returns a new sender, or null if UDP segmentation offload is not available. */
    public static BurstSender ifAvailable(final ErrorHandler errorHandler)
    {
        return UdpOffload.isAvailable() ? new BurstSender(errorHandler) : null;
    }

    /** Defers a stream's sending to the end of this cycle. Returns false if the caller must send the datagram now. */
    boolean tryDefer(final SendEndpoint endpoint, final StreamFlow flow)
    {
        if (isGathering || !burst.isEmpty())
        {
            return false;
        }
        if (!flow.isDeferred)
        {
            flow.isDeferred = true;
            endpoints.add(endpoint);
            flows.add(flow);
        }
        return true;
    }

    /** Whether a socket's datagrams must go through {@link #add}, to join a burst or to stay in order after one. */
    boolean isUsedBy(final SendEndpoint endpoint)
    {
        return owner == endpoint && (isGathering || !burst.isEmpty());
    }

    /**
     * Adds a datagram to the burst, and first sends the burst if necessary. Returns false if the socket buffer is full.
     * The address is null if the socket is connected.
     */
    boolean add(final ByteBuffer datagram, final InetSocketAddress to)
    {
        // Comparing references suffices: a stream passes the same address object until its destination changes.
        @SuppressWarnings("ReferenceEquality")
        final boolean isSameDestination = to == address;
        if (isSameDestination && burst.tryAdd(datagram))
        {
            return true;
        }
        if (!flush())
        {
            return false;
        }
        address = to;
        return burst.tryAdd(datagram);
    }

    private boolean flush()
    {
        return burst.isEmpty() || owner.sendBurst(burst, address);
    }

    /** Call this after each cycle of the driver's sender. Returns the bytes sent. */
    public int doWork()
    {
        if (flows.isEmpty() && burst.isEmpty())
        {
            return 0;
        }
        int bytes = 0;
        flush();
        for (int i = 0; i < flows.size(); i++)
        {
            final StreamFlow flow = flows.get(i);
            // If a full socket buffer has left a burst unsent, skip the remaining streams. They send single datagrams
            // from the next cycle on.
            if (flow.isDeferred && burst.isEmpty())
            {
                bytes += drain(endpoints.get(i), flow.publication);
            }
            flow.isDeferred = false;
        }
        endpoints.clear();
        flows.clear();
        return bytes;
    }

    private int drain(final SendEndpoint endpoint, final NetworkPublication publication)
    {
        final long nowNs = endpoint.nowNs();
        int bytes = 0;
        owner = endpoint;
        isGathering = true;
        try
        {
            int sent;
            do
            {
                sent = Publications.sendNext(publication, nowNs);
                bytes += sent;
            }
            while (sent > 0 && bytes < MAX_BYTES);
            flush();
        }
        catch (final Throwable ex)
        {
            errorHandler.onError(ex);
        }
        finally
        {
            isGathering = false;
        }
        return bytes;
    }

    /** Wraps a dedicated sender thread's idle strategy, so that it calls {@link #doWork} between cycles. */
    IdleStrategy before(final IdleStrategy idle)
    {
        return new IdleStrategy()
        {
            @Override
            public void idle(final int workCount)
            {
                idle.idle(workCount + doWork());
            }

            @Override
            public void idle()
            {
                idle(0);
            }

            @Override
            public void reset()
            {
                idle.reset();
            }
        };
    }
}
