// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.tree;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Locale;

/** Creates, watches and changes many znodes for {@code synod bench znodes}. Each parent has a thousand children. */
public final class ManyNodes implements AutoCloseable
{
    private static final int BATCH = 100;
    private static final int DATA_LENGTH = 100;
    private static final int IN_DIRECTORY = 1_000;
    private static final int IN_FLIGHT = 20;
    private static final String ROOT = "/many";

    private final Connection connection;

    public ManyNodes(final InetSocketAddress server) throws IOException
    {
        connection = new Connection(server);
    }

    private static String directory(final int node)
    {
        return String.format(Locale.ROOT, "%s/d%05d", ROOT, node / IN_DIRECTORY);
    }

    private static String path(final int node)
    {
        return String.format(Locale.ROOT, "%s/node-%08d", directory(node), node);
    }

    /** Creates nodes, a hundred in each request. */
    public void create(final int count, final int payload) throws IOException
    {
        final byte[] data = new byte[payload];
        connection.call(Request.create(ROOT, new byte[0]));
        for (int node = 0; node < count; node += IN_DIRECTORY)
        {
            connection.call(Request.create(directory(node), new byte[0]));
        }
        for (int node = 0; node < count; node += BATCH)
        {
            final ByteBuffer[] parts = new ByteBuffer[Math.min(BATCH, count - node)];
            for (int i = 0; i < parts.length; i++)
            {
                parts[i] = Request.create(path(node + i), data);
            }
            sendOne(Request.multi(Request.CREATE, parts));
        }
        awaitReplies(0);
    }

    private void sendOne(final ByteBuffer request) throws IOException
    {
        awaitReplies(IN_FLIGHT);
        connection.send(request);
    }

    private void awaitReplies(final int inFlight) throws IOException
    {
        while (connection.inFlight() > inFlight)
        {
            connection.read(() -> {});
        }
    }

    public void watch(final int count) throws IOException
    {
        for (int node = 0; node < count; node++)
        {
            sendOne(Request.getData(path(node), true));
        }
        awaitReplies(0);
    }

    public void change(final int count) throws IOException
    {
        for (int node = 0; node < count; node++)
        {
            sendOne(Request.setData(path(node), new byte[DATA_LENGTH]));
        }
        awaitReplies(0);
    }

    /** Waits until this many watch events have arrived in total. */
    public void awaitEvents(final int count) throws IOException
    {
        while (connection.events() < count)
        {
            connection.read(() -> {});
        }
    }

    /** Fails if a node is not there. */
    public void read(final int node) throws IOException
    {
        final int error = connection.call(Request.getData(path(node), false));
        if (error != 0)
        {
            throw new IOException("node " + node + " cannot be read: error " + error);
        }
    }

    @Override
    public void close() throws IOException
    {
        connection.call(Request.closeSession());
        connection.close();
    }
}
