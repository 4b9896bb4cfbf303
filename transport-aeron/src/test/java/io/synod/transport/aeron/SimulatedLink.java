// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;

/**
 * A UDP relay on loopback between one sender and one receiver, with delay, random loss, limited bandwidth and a limited
 * packet size in both directions. It takes the time as an argument, so results do not depend on the machine's load.
 */
final class SimulatedLink implements AutoCloseable
{
    /** IPv4 and UDP. */
    private static final int HEADERS = 28;
    private static final int MAX_SHORT_LENGTH = 512;

    long roundTripMs;
    double lossPercent;
    /** 0 for no limit. */
    double megabits;
    /** The bottleneck drops packets that would wait longer. */
    long queueMs = 50;
    int maxPacketLength = Integer.MAX_VALUE;
    /** Offered to the link by the sender, including packets that were dropped. */
    long forwardBytes;
    /** A simulated TCP flow that shares the bottleneck; null for none. */
    RenoFlow competitor;

    /**
     * Data has its own sequence of losses. The number of short datagrams depends on real time, and would otherwise
     * give each run another pattern, now and then one that looks like congestion.
     */
    private final Random dataLosses = new Random(1);
    private final Random otherLosses = new Random(2);
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    private final DatagramChannel front = open();
    private final DatagramChannel back = open();
    private final Direction forward = new Direction();
    private final Direction backward = new Direction();
    private final InetSocketAddress receiver;
    private SocketAddress sender;

    private record Packet(long dueNs, ByteBuffer bytes)
    {
    }

    private final class Direction
    {
        private final Queue<Packet> packets = new ArrayDeque<>();
        private long freeNs;

        /** Returns when a packet arrives, or -1 if it is dropped. */
        long admit(final int length, final long nowNs)
        {
            freeNs = Math.max(freeNs, nowNs);
            final Random losses = length > MAX_SHORT_LENGTH ? dataLosses : otherLosses;
            if ((lossPercent > 0 && losses.nextDouble() * 100 < lossPercent) || length > maxPacketLength ||
                freeNs - nowNs > TimeUnit.MILLISECONDS.toNanos(queueMs))
            {
                return -1;
            }
            freeNs += megabits == 0 ? 0 : (long)(length * 8000 / megabits);
            return freeNs + TimeUnit.MILLISECONDS.toNanos(roundTripMs) / 2;
        }

        void take(final long nowNs)
        {
            final long dueNs = admit(buffer.position() + HEADERS, nowNs);
            if (dueNs >= 0)
            {
                packets.add(new Packet(dueNs, ByteBuffer.wrap(Arrays.copyOf(buffer.array(), buffer.position()))));
            }
        }

        int deliver(final DatagramChannel socket, final SocketAddress to, final long nowNs) throws IOException
        {
            int count = 0;
            // Few at a time, so that a small socket buffer does not overflow.
            while (count < 8 && !packets.isEmpty() && packets.peek().dueNs() <= nowNs)
            {
                socket.send(packets.remove().bytes(), to);
                count++;
            }
            return count;
        }
    }

    /** TCP Reno's congestion avoidance (RFC 5681), for a sender that always has data. */
    final class RenoFlow
    {
        private static final int PACKET_LENGTH = 1500;

        long deliveredBytes;

        /** When the sender learns the fate of each packet in flight; negated for a lost one. */
        private final Queue<Long> outcomes = new ArrayDeque<>();
        private double window = 10;
        private int recovering;

        private void work(final long nowNs)
        {
            while (!outcomes.isEmpty() && Math.abs(outcomes.peek()) <= nowNs)
            {
                recovering--;
                if (outcomes.remove() > 0)
                {
                    deliveredBytes += PACKET_LENGTH;
                    window += 1 / window;
                }
                else if (recovering < 0)
                {
                    window = Math.max(2, window / 2);
                    recovering = outcomes.size();
                }
            }
            final long oneWayNs = TimeUnit.MILLISECONDS.toNanos(roundTripMs) / 2;
            while (outcomes.size() < window)
            {
                final long dueNs = forward.admit(PACKET_LENGTH, nowNs);
                outcomes.add(dueNs < 0 ? -(forward.freeNs + 2 * oneWayNs) : dueNs + oneWayNs);
            }
        }
    }

    SimulatedLink(final int receiverPort)
    {
        receiver = new InetSocketAddress(InetAddress.getLoopbackAddress(), receiverPort);
    }

    private static DatagramChannel open()
    {
        try
        {
            final DatagramChannel channel = DatagramChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 1 << 20);
            channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
            return channel;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** The port that the sender must send to. */
    int port()
    {
        return front.socket().getLocalPort();
    }

    /** Returns the number of datagrams that it has moved. */
    int poll(final long nowNs)
    {
        try
        {
            int count = 0;
            SocketAddress from = front.receive(buffer.clear());
            for (; from != null; from = front.receive(buffer.clear()))
            {
                sender = from;
                forwardBytes += buffer.position() + HEADERS;
                forward.take(nowNs);
                count++;
            }
            while (back.receive(buffer.clear()) != null)
            {
                backward.take(nowNs);
                count++;
            }
            if (competitor != null)
            {
                competitor.work(nowNs);
            }
            return count + forward.deliver(back, receiver, nowNs) + backward.deliver(front, sender, nowNs);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(front, back);
    }
}
