// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.synod.support.Daemon;

/**
 * Tells a gateway that has crashed from one that is only slow, by connecting to it in the background. The kernel
 * accepts connections for a process that is stalled, and refuses them for one that has ended. Thread-safe.
 */
final class PortChecks
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** How long a failure counts. By then, a crashed gateway's lease has expired. */
    private static final long FAILURE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int CONNECT_MS = 1000;

    private record Result(boolean isListening, long timeNs)
    {
    }

    private final Map<Integer, Result> results = new ConcurrentHashMap<>();
    private final Set<Integer> running = ConcurrentHashMap.newKeySet();

    /** Returns false if the last check has failed, and starts another if that is due. */
    boolean isListening(final Broker broker)
    {
        final Result last = results.get(broker.id());
        final long ageNs = last == null ? Long.MAX_VALUE : System.nanoTime() - last.timeNs;
        if (ageNs >= INTERVAL_NS && running.add(broker.id()))
        {
            Daemon.start("synod-kafka-port-check", () -> check(broker));
        }
        return ageNs >= FAILURE_NS || last.isListening;
    }

    private void check(final Broker broker)
    {
        try (Socket socket = new Socket())
        {
            socket.connect(new InetSocketAddress(broker.host(), broker.port()), CONNECT_MS);
            results.put(broker.id(), new Result(true, System.nanoTime()));
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            results.put(broker.id(), new Result(false, System.nanoTime()));
        }
        finally
        {
            running.remove(broker.id());
        }
    }
}
