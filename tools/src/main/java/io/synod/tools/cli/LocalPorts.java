// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.protocol.ConfigException;

/**
 * Chooses ports on 127.0.0.1 for the temporary members that a command starts. They lie just below the ephemeral range,
 * because a client's socket could otherwise take one before the member has bound it.
 */
public final class LocalPorts
{
    private static final int FIRST = 32_000;
    private static final int COUNT = 768;

    private LocalPorts()
    {
    }

    /** Returns distinct ports that were free for UDP and TCP a moment ago. */
    public static int[] find(final int count)
    {
        final int start = ThreadLocalRandom.current().nextInt(COUNT);
        final int[] ports = IntStream.range(start, start + COUNT).map(i -> FIRST + i % COUNT)
            .filter(LocalPorts::isFree).limit(count).toArray();
        if (ports.length < count)
        {
            throw new ConfigException("could not find " + count + " free ports on 127.0.0.1 in [" + FIRST + ", " +
                (FIRST + COUNT) + "): stop the processes that use them");
        }
        return ports;
    }

    /** Returns a member list on free ports. */
    public static String members(final int count)
    {
        final int[] ports = find(count);
        return IntStream.range(0, count).mapToObj(id -> id + "=127.0.0.1:" + ports[id])
            .collect(Collectors.joining(","));
    }

    private static boolean isFree(final int port)
    {
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (DatagramSocket udp = new DatagramSocket(null); ServerSocket tcp = new ServerSocket())
        {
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
