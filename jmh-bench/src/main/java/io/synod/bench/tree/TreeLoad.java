// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.tree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;

/**
 * A load generator that runs many ZooKeeper clients on one thread, each with its own session and znode. The clients
 * reuse their request buffers and parse as little of each reply as possible, to leave the CPU to the servers.
 */
public final class TreeLoad implements AutoCloseable
{
    /** What each client does. */
    public enum Kind
    {
        /** Sets the data of its node. */
        SET,
        /** Reads the data of its node. */
        GET,
        /** Creates nodes, each with a new name. */
        CREATE
    }

    public record Figures(long requests, double rate, double medianUs, double p99Us, double longestUs)
    {
    }

    private static final long SELECT_MS = 100;
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(30);
    private static final double NANOS_PER_MICRO = 1e3;
    private static final String ROOT = "/bench";

    private final class Client
    {
        private final Connection connection;
        private final String path;
        private final ByteBuffer set;
        private final ByteBuffer get;
        /** The send times of the requests in flight. Replies arrive in the same order. */
        private final long[] sentNs = new long[MAX_IN_FLIGHT];
        private int first;
        private int answered;
        private int created;
        private final Runnable replyHandler = this::onReply;

        private Client(final Connection connection, final String path)
        {
            this.connection = connection;
            this.path = path;
            set = Request.setData(path, data);
            get = Request.getData(path, false);
        }

        private void send(final Kind kind) throws IOException
        {
            sentNs[first + connection.inFlight() & MAX_IN_FLIGHT - 1] = System.nanoTime();
            connection.send(switch (kind)
            {
                case SET -> set;
                case GET -> get;
                case CREATE -> Request.create(path + "/" + runId + "-" + created++, data);
            });
        }

        private void onReply()
        {
            latencies.recordValue(System.nanoTime() - sentNs[first]);
            first = first + 1 & MAX_IN_FLIGHT - 1;
            answered++;
        }

        private void poll(final Kind kind, final boolean isEnding) throws IOException
        {
            connection.read(replyHandler);
            for (; answered > 0; answered--)
            {
                if (!isEnding)
                {
                    send(kind);
                }
            }
        }
    }

    /** The maximum number of requests in flight per client; a power of two. */
    public static final int MAX_IN_FLIGHT = 1 << 10;

    private final Histogram latencies = new Histogram(TimeUnit.MINUTES.toNanos(10), 3);
    private final long runId = System.nanoTime();
    private final byte[] data;
    private final Selector selector;
    private final List<Client> clients = new ArrayList<>();

    /**
     * Connects {@code count} clients, round-robin across the servers. Each client gets a znode with {@code payload}
     * bytes of data. The leader must be listed first, so that a single client connects to it.
     */
    public TreeLoad(final List<InetSocketAddress> servers, final int count, final int payload) throws IOException
    {
        data = new byte[payload];
        selector = Selector.open();
        for (int i = 0; i < count; i++)
        {
            final Connection connection = new Connection(servers.get(i % servers.size()));
            if (i == 0)
            {
                create(connection, ROOT);
            }
            final String path = ROOT + "/client-" + i;
            create(connection, path);
            clients.add(new Client(connection, path));
        }
        for (final Client client : clients)
        {
            client.connection.channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, client);
        }
    }

    private void create(final Connection connection, final String path) throws IOException
    {
        final int error = connection.call(Request.create(path, data));
        if (error != 0 && error != Connection.NODE_EXISTS)
        {
            throw new IOException("no node " + path + ": error " + error);
        }
    }

    /** Puts the servers under load, with {@code inFlight} requests in flight per client. */
    public Figures run(final Kind kind, final int inFlight, final double seconds) throws IOException
    {
        latencies.reset();
        final long fromNs = System.nanoTime();
        for (final Client client : clients)
        {
            for (int i = 0; i < inFlight; i++)
            {
                client.send(kind);
            }
        }
        final long toNs = fromNs + (long)(seconds * TimeUnit.SECONDS.toNanos(1));
        while (System.nanoTime() - toNs < 0)
        {
            poll(kind, false);
        }
        final long count = latencies.getTotalCount();
        final double took = (System.nanoTime() - fromNs) / (double)TimeUnit.SECONDS.toNanos(1);
        while (clients.stream().anyMatch(client -> client.connection.inFlight() > 0))
        {
            if (System.nanoTime() - toNs > DRAIN_NS)
            {
                throw new IOException("requests are not answered");
            }
            poll(kind, true);
        }
        return new Figures(latencies.getTotalCount(), count / took,
            latencies.getValueAtPercentile(50) / NANOS_PER_MICRO, latencies.getValueAtPercentile(99) / NANOS_PER_MICRO,
            latencies.getMaxValue() / NANOS_PER_MICRO);
    }

    private void poll(final Kind kind, final boolean isEnding) throws IOException
    {
        try
        {
            selector.select(key ->
            {
                try
                {
                    ((Client)key.attachment()).poll(kind, isEnding);
                }
                catch (final IOException ex)
                {
                    throw new UncheckedIOException(ex);
                }
            }, SELECT_MS);
        }
        catch (final UncheckedIOException ex)
        {
            throw ex.getCause();
        }
    }

    @Override
    public void close() throws IOException
    {
        for (final Client client : clients)
        {
            client.connection.send(Request.closeSession());
        }
        CloseHelper.close(selector);
        for (final Client client : clients)
        {
            client.connection.channel.configureBlocking(true);
            client.connection.close();
        }
    }
}
