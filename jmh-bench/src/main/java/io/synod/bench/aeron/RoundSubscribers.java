// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

import java.util.List;
import java.util.stream.Stream;

import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Subscribers;

/** The subscribers of {@link AeronRound} in one process. Their Aeron subscriptions share one stream and its buffer. */
final class RoundSubscribers implements Subscribers
{
    private static final int FRAGMENT_LIMIT = 256;
    private static final int STREAM_IDS = 1 << 30;

    private final IdleStrategy idle = new SleepingIdleStrategy(NAP_NS);
    private final UnsafeBuffer join = new UnsafeBuffer(new byte[2 * Integer.BYTES]);
    private final OneThreadDriver driver;
    private final ExclusivePublication joins;
    private final Subscription[] subscriptions;
    private final FragmentAssembler[] assemblers;
    private boolean hasJoined;

    RoundSubscribers(
        final ClusterSetup setup, final int processId, final long firstNumber, final List<? extends Handler> handlers)
    {
        if (setup.members() <= AeronRound.FEED_ID)
        {
            throw new IllegalArgumentException("subscribers of bare Aeron read from a follower: use --members 3");
        }
        // A new stream id, because the stream to earlier subscribers at this port may still be sending.
        final int streamId = AeronRound.JOINS_STREAM_ID + 1 + (int)(firstNumber % STREAM_IDS);
        join.putInt(0, processId);
        join.putInt(Integer.BYTES, streamId);
        driver = new OneThreadDriver(setup, processId);
        subscriptions = handlers.stream()
            .map(unused -> driver.aeron().addSubscription(AeronRound.channel(setup, processId), streamId))
            .toArray(Subscription[]::new);
        assemblers = handlers.stream()
            .map(each -> new FragmentAssembler((buffer, offset, length, header) -> each.onCommand(buffer, offset)))
            .toArray(FragmentAssembler[]::new);
        joins = driver.aeron().addExclusivePublication(
            AeronRound.channel(setup, AeronRound.FEED_ID), AeronRound.JOINS_STREAM_ID);
    }

    @Override
    public void poll()
    {
        hasJoined = hasJoined || AeronRound.isAccepted(joins.offer(join));
        int work = driver.doWork();
        for (int i = 0; i < subscriptions.length; i++)
        {
            work += subscriptions[i].poll(assemblers[i], FRAGMENT_LIMIT);
        }
        idle.idle(work);
    }

    @Override
    public boolean isReady()
    {
        return Stream.of(subscriptions).allMatch(Subscription::isConnected);
    }

    /** Asks the feed to end the stream. If that request is lost, the stream ends when it is full. */
    @Override
    public void close()
    {
        join.putInt(Integer.BYTES, 0);
        joins.offer(join);
        driver.doWork();
        driver.close();
    }
}
