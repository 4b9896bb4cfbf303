// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

import java.util.Arrays;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.bench.system.ClusterSetup;

/**
 * Forwards the commands that a follower of {@link AeronRound} receives, on one stream to each process with subscribers.
 * With three members, a majority has a command by then.
 */
final class RoundFeed
{
    private final Aeron aeron;
    private final ClusterSetup setup;
    private final Subscription joins;
    private final FragmentHandler joinHandler = this::onJoin;
    /** Indexed by process id; null for a process without subscribers. */
    private ExclusivePublication[] streams = {};

    RoundFeed(final Aeron aeron, final ClusterSetup setup, final int memberId)
    {
        this.aeron = aeron;
        this.setup = setup;
        joins = aeron.addSubscription(AeronRound.channel(setup, memberId), AeronRound.JOINS_STREAM_ID);
    }

    int doWork()
    {
        return joins.poll(joinHandler, 1);
    }

    private void onJoin(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        final int processId = buffer.getInt(offset);
        final int streamId = buffer.getInt(offset + Integer.BYTES);
        streams = Arrays.copyOf(streams, Math.max(streams.length, processId + 1));
        CloseHelper.close(streams[processId]);
        streams[processId] =
            streamId == 0 ? null : aeron.addExclusivePublication(AeronRound.channel(setup, processId), streamId);
    }

    /** Whether a new stream is not connected yet, so that its subscribers would miss a command. */
    boolean isConnecting()
    {
        for (final ExclusivePublication stream : streams)
        {
            if (stream != null && stream.position() == 0 && stream.availableWindow() <= 0)
            {
                return true;
            }
        }
        return false;
    }

    /** There is no log to catch up from, so a stream that is full ends, and its subscribers fall behind. */
    void forward(final DirectBuffer buffer, final int offset, final int length)
    {
        for (int i = 0; i < streams.length; i++)
        {
            if (streams[i] != null && !offer(streams[i], buffer, offset, length))
            {
                streams[i].close();
                streams[i] = null;
            }
        }
    }

    private static boolean offer(
        final ExclusivePublication stream, final DirectBuffer buffer, final int offset, final int length)
    {
        long position;
        do
        {
            position = stream.offer(buffer, offset, length);
        }
        while (position == ExclusivePublication.ADMIN_ACTION);
        return position > 0;
    }
}
