// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.util.Endpoint;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import io.synod.bench.system.AsyncClient;
import io.synod.bench.system.ClusterSetup;

/** Batches consecutive commands into one asynchronous request, with the limits of JRaft's key-value client. */
final class BatchingClient extends AsyncClient
{
    private static final int LIMIT = 1 << 14;
    private static final String BATCH = "100";
    private static final int BATCH_LENGTH = 32 << 10;
    private static final long TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    private final ExpandableArrayBuffer commands = new ExpandableArrayBuffer(2 * BATCH_LENGTH);
    private final LeaderFinder finder;
    private final int batch;
    private long first;
    private int count;
    private int used;
    private boolean hasMore;

    private BatchingClient(final LeaderFinder finder, final int batch)
    {
        super(LIMIT);
        this.finder = finder;
        this.batch = batch;
    }

    static BatchingClient connect(final ClusterSetup setup) throws TimeoutException
    {
        Frame.register();
        final LeaderFinder finder = new LeaderFinder(setup);
        finder.awaitLeader();
        return new BatchingClient(finder, batch(setup));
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
        final byte[] bytes = new byte[used];
        commands.getBytes(0, bytes);
        final Endpoint leader = finder.leader();
        final Answer answer = new Answer(first, count, leader);
        used = 0;
        count = 0;
        if (leader == null)
        {
            answer.tellLost();
            return;
        }
        try
        {
            finder.client().invokeAsync(leader, new Frame(bytes), answer, TIMEOUT_MS);
        }
        catch (final RemotingException ex)
        {
            answer.complete(null, ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public int poll(final Acks acks)
    {
        // The load also polls within a burst, so send a batch only if nothing was offered since the last poll.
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

    /** Receives the response to one request, on one of Bolt's threads. */
    private final class Answer implements InvokeCallback
    {
        private final long from;
        private final int commandCount;
        private final Endpoint leader;

        private Answer(final long from, final int commandCount, final Endpoint leader)
        {
            this.from = from;
            this.commandCount = commandCount;
            this.leader = leader;
        }

        @Override
        public void complete(final Object answer, final Throwable error)
        {
            if (answer instanceof Frame frame && frame.isDecided())
            {
                for (int i = 0; i < commandCount; i++)
                {
                    acked(from + i);
                }
                return;
            }
            finder.onLost(leader);
            tellLost();
        }

        private void tellLost()
        {
            for (int i = 0; i < commandCount; i++)
            {
                lost();
            }
        }

        @Override
        public Executor executor()
        {
            return null;
        }
    }
}
