// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import io.synod.bench.system.AsyncClient;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;

/**
 * The benchmark's JRaft client. It batches consecutive commands into one asynchronous request, and uses the same batch
 * limits as JRaft's key-value client.
 */
final class BatchingClient extends AsyncClient
{
    static final int BATCH_LENGTH = 32 << 10;

    private static final int LIMIT = 1 << 14;
    private static final String BATCH = "100";
    private static final long TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    private final ExpandableArrayBuffer commands = new ExpandableArrayBuffer(2 * BATCH_LENGTH);
    private final LeaderFinder finder;
    private final int batch;
    private long first;
    private int count;
    private int used;
    private boolean hasMore;

    BatchingClient(final ClusterSetup setup) throws TimeoutException
    {
        super(LIMIT);
        batch = batch(setup);
        Frame.register();
        finder = new LeaderFinder(setup);
        finder.awaitLeader();
    }

    static int batch(final ClusterSetup setup)
    {
        return Integer.parseInt(setup.options().getOrDefault("jraft.batch", BATCH));
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (finder.leader() == null || !begin())
        {
            return false;
        }
        if (count == 0)
        {
            first = number;
        }
        commands.putBytes(used, command, 0, length);
        used += length;
        count++;
        hasMore = true;
        if (count == batch || used >= BATCH_LENGTH)
        {
            send();
        }
        return true;
    }

    private void send()
    {
        final Frame request = new Frame(Client.copyOf(commands, used));
        final Endpoint leader = finder.leader();
        final long from = first;
        final int sent = count;
        used = 0;
        count = 0;
        if (leader == null)
        {
            onLost(sent);
            return;
        }
        try
        {
            finder.client().invokeAsync(
                leader, request, (response, error) -> onResponse(response, from, sent, leader), TIMEOUT_MS);
        }
        catch (final RemotingException ex)
        {
            onResponse(null, from, sent, leader);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Handles the response to a request with {@code sent} commands, on a thread of Bolt, JRaft's RPC library. */
    private void onResponse(final Object response, final long from, final int sent, final Endpoint leader)
    {
        if (response instanceof Frame frame && frame.isDecided())
        {
            for (int i = 0; i < sent; i++)
            {
                acked(from + i);
            }
            return;
        }
        finder.onLost(leader);
        onLost(sent);
    }

    private void onLost(final int sent)
    {
        for (int i = 0; i < sent; i++)
        {
            lost();
        }
    }

    @Override
    public int poll(final Acks acks)
    {
        // Send a partial batch only if nothing was offered since the last poll. Sending at every poll would cut batches
        // short, because the load generator also polls in the middle of a burst of commands.
        if (count > 0 && !hasMore)
        {
            send();
        }
        hasMore = false;
        return super.poll(acks);
    }

    @Override
    public void close()
    {
        finder.close();
    }
}
