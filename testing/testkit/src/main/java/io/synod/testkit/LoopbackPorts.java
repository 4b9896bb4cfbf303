// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free UDP and TCP ports for members. The ports lie below the ephemeral range, because a client's socket could
 * otherwise take one between the search and the member's start. Each process searches only the blocks of ports that it
 * has reserved, so that tests can run in parallel.
 */
public final class LoopbackPorts
{
    /** The start of the range, inclusive. */
    public static final int FIRST = 20_000;

    /** The end of the range, exclusive. */
    public static final int LIMIT = 32_000;

    private static final int BLOCK = 100;
    private static final int BLOCKS = (LIMIT - FIRST) / BLOCK;

    /** Sockets that reserve this process's blocks, by binding the first port of each until the process exits. */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    /**
     * The ports of the reserved blocks, except the first of each. A port that is handed out moves to the back, and may
     * be reused later.
     */
    private static final Deque<Integer> AVAILABLE = new ArrayDeque<>();

    private LoopbackPorts()
    {
    }

    /** Finds distinct ports on 127.0.0.1 that were free a moment ago. Returns fewer if not enough are free. */
    public static int[] find(final int count)
    {
        return find(InetAddress.getLoopbackAddress(), count);
    }

    /** As {@link #find(int)}, at any address of this machine. */
    public static synchronized int[] find(final InetAddress host, final int count)
    {
        final int[] found = new int[count];
        int foundCount = 0;
        int seenCount = 0;
        while (foundCount < count)
        {
            if (seenCount == AVAILABLE.size() && !takeBlock())
            {
                return Arrays.copyOf(found, foundCount);
            }
            final int port = AVAILABLE.remove();
            AVAILABLE.add(port);
            seenCount++;
            if (isFree(host, port))
            {
                found[foundCount++] = port;
            }
        }
        return found;
    }

    private static boolean takeBlock()
    {
        final int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++)
        {
            final int first = FIRST + (start + i) % BLOCKS * BLOCK;
            try
            {
                RESERVATIONS.add(new DatagramSocket(first, InetAddress.getLoopbackAddress()));
                for (int port = first + BLOCK - 1; port > first; port--)
                {
                    AVAILABLE.addFirst(port);
                }
                return true;
            }
            catch (final IOException ex)
            {
                // Another process has reserved this block.
            }
        }
        return false;
    }

    /** Whether a port is free for both UDP and TCP. */
    public static boolean isFree(final InetAddress host, final int port)
    {
        final InetSocketAddress address = new InetSocketAddress(host, port);
        try (DatagramSocket udp = new DatagramSocket(null); ServerSocket tcp = new ServerSocket())
        {
            udp.setReuseAddress(false);
            udp.bind(address);
            tcp.bind(address);
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
