// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.nats;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.Nats;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;

import io.synod.bench.system.ClusterSetup;

/** Connects to a cluster that may still be starting, and creates streams there. */
final class NatsConnections
{
    private static final long START_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long RETRY_MS = 100;

    private NatsConnections()
    {
    }

    static Connection open(final ClusterSetup setup) throws Exception
    {
        return retry(() -> Nats.connect("nats://" + setup.address(0, 0)));
    }

    /** Creates a file stream. */
    static void addStream(final Connection connection, final String name, final String subjects, final int replicas)
        throws Exception
    {
        retry(() -> connection.jetStreamManagement().addStream(StreamConfiguration.builder().name(name)
            .subjects(subjects).storageType(StorageType.File).replicas(replicas).build()));
    }

    /** Retries a request, because the servers reject requests until they have elected a leader. */
    static <T> T retry(final Callable<T> request) throws Exception
    {
        final long startNs = System.nanoTime();
        while (true)
        {
            try
            {
                return request.call();
            }
            catch (final IOException | JetStreamApiException ex)
            {
                if (System.nanoTime() - startNs > START_NS)
                {
                    throw ex;
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        }
    }

    static void close(final Connection connection)
    {
        try
        {
            connection.close();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
