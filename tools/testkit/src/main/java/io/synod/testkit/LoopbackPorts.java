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
 * Free ports for members, for UDP and TCP. They lie below the range from which systems give ports to whoever asks for
 * any: between the search and the start of a member, a client's socket would otherwise take one of them now and then.
 * Each process searches in blocks of its own, so that tests may run beside each other.
 */
public final class LoopbackPorts
{
    /** The first port that is looked at. */
    public static final int FIRST = 20_000;

    /** The first port that is not. */
    public static final int LIMIT = 32_000;

    private static final int BLOCK = 100;
    private static final int BLOCKS = (LIMIT - FIRST) / BLOCK;

    /** Bound to the first port of each block of this process, until it ends: so others know that the block is taken. */
    private static final List<DatagramSocket> TAKEN = new ArrayList<>();

    /** The other ports of these blocks. What was handed out goes to the end, and is free again when its turn comes. */
    private static final Deque<Integer> OURS = new ArrayDeque<>();

    private LoopbackPorts()
    {
    }

    /** Finds different ports on 127.0.0.1 that were free a moment ago; fewer if there are no more. */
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
            if (seenCount == OURS.size() && !takeBlock())
            {
                return Arrays.copyOf(found, foundCount);
            }
            final int port = OURS.remove();
            OURS.add(port);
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
                TAKEN.add(new DatagramSocket(first, InetAddress.getLoopbackAddress()));
                for (int port = first + BLOCK - 1; port > first; port--)
                {
                    OURS.addFirst(port);
                }
                return true;
            }
            catch (final IOException ex)
            {
                // Another process has it.
            }
        }
        return false;
    }

    private static boolean isFree(final InetAddress host, final int port)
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
