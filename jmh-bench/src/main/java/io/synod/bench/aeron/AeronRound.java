// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.RestingIdle;
import io.synod.bench.system.Subscribers;
import io.synod.support.Daemon;

/**
 * Measures plain Aeron round trips, as an upper bound for the performance of any replicated system built on Aeron. A
 * command takes the same hops as in such a system: client to leader, to the followers, back to the leader, and back to
 * the client once a majority has it. There is no disk and no election: member 0 leads. Each process has one thread.
 */
public final class AeronRound implements Contender
{
    /** From the client to the leader: the command. */
    static final int COMMANDS_STREAM_ID = 1;
    /** From the leader to a follower: a copy of a command, preceded by the number that the leader has given it. */
    static final int COPIES_STREAM_ID = 2;
    /** From a follower to the leader: the follower's id, and the number of the last command that it has received. */
    static final int RECEIPTS_STREAM_ID = 3;
    /** From the leader to the client: how many of the client's commands a majority has received. */
    static final int ACKS_STREAM_ID = 4;
    /** From a process with subscribers to the {@link RoundFeed}: its id, and the stream that it reads, or 0. */
    static final int JOINS_STREAM_ID = 5;

    static final int NUMBER_LENGTH = Long.BYTES;
    static final int LEADER_ID = 0;
    /** The follower that forwards commands to subscribers. */
    static final int FEED_ID = 1;
    private static final int TERM_LENGTH = 8 << 20;

    @Override
    public String name()
    {
        return "aeron";
    }

    @Override
    public boolean survivesItsLeader()
    {
        return false;
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "no protocol and no disk; one thread with the media driver in it per process, yields when idle; UDP " +
            "unicast, MTU " + setup.mtuLength() + ", terms of 8 MiB, windows and socket buffers of 2 MiB";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId)
    {
        final AtomicBoolean isClosed = new AtomicBoolean();
        final Thread thread = Daemon.start("aeron-round-" + memberId, () -> run(setup, memberId, isClosed));
        return Member.of(() -> memberId == LEADER_ID, () ->
        {
            isClosed.set(true);
            Daemon.joinUninterruptibly(thread);
        });
    }

    /** Runs a member's driver and its leader or follower role. It yields when idle, like a node in idle mode YIELD. */
    private static void run(final ClusterSetup setup, final int memberId, final AtomicBoolean isClosed)
    {
        try (OneThreadDriver driver = new OneThreadDriver(setup, memberId))
        {
            final IntSupplier role = memberId == LEADER_ID ? new RoundLeader(driver.aeron(), setup)::doWork :
                new RoundFollower(driver.aeron(), setup, memberId)::doWork;
            while (!isClosed.get())
            {
                // Run the driver first, so that received messages are handled at once. The driver sends the responses
                // in the next iteration.
                RestingIdle.YIELDING.idle(driver.doWork() + role.getAsInt());
            }
        }
    }

    @Override
    public Client connect(final ClusterSetup setup)
    {
        return new RoundClient(setup);
    }

    @Override
    public boolean hasSubscribers()
    {
        return true;
    }

    @Override
    public boolean canReplay()
    {
        return false;
    }

    @Override
    public Subscribers subscribe(
        final ClusterSetup setup, final int processId, final long firstNumber,
        final List<? extends Subscribers.Handler> handlers)
    {
        return new RoundSubscribers(setup, processId, firstNumber, handlers);
    }

    static String channel(final ClusterSetup setup, final int processId)
    {
        return new ChannelUriStringBuilder()
            .media(CommonContext.UDP_MEDIA)
            .endpoint(setup.address(processId, 0))
            .termLength(TERM_LENGTH)
            .mtu(setup.mtuLength())
            .build();
    }

    static boolean isAccepted(final long position)
    {
        if (position == ExclusivePublication.CLOSED || position == ExclusivePublication.MAX_POSITION_EXCEEDED)
        {
            throw new IllegalStateException("the stream has ended: " + ExclusivePublication.errorString(position));
        }
        return position > 0;
    }
}
