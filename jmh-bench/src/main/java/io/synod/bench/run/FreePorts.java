// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

import io.synod.protocol.ConfigException;
import io.synod.testkit.LoopbackPorts;

/** Finds consecutive loopback ports that are free for both UDP and TCP. */
final class FreePorts
{
    private static final int FIRST = 10_000;
    private static final int LIMIT = LoopbackPorts.FIRST;
    private static final int ATTEMPTS = 1000;

    private FreePorts()
    {
    }

    static int find(final int count)
    {
        for (int i = 0; i < ATTEMPTS; i++)
        {
            final int first = ThreadLocalRandom.current().nextInt(FIRST, LIMIT - count);
            if (areFree(first, count))
            {
                return first;
            }
        }
        throw new ConfigException(
            "no " + count + " free ports in a row on 127.0.0.1 in [" + FIRST + ", " + LIMIT + "): end what has them");
    }

    private static boolean areFree(final int first, final int count)
    {
        for (int port = first; port < first + count; port++)
        {
            final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            try (DatagramSocket udp = new DatagramSocket(null); ServerSocket tcp = new ServerSocket())
            {
                udp.bind(address);
                tcp.bind(address);
            }
            catch (final IOException ex)
            {
                return false;
            }
        }
        return true;
    }
}
