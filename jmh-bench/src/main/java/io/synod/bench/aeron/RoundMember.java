// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

import org.agrona.LangUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Member;

/** The thread of one member, which runs its driver and its leader or follower role. */
final class RoundMember implements Member
{
    private final boolean isLeader;
    private final Thread thread;
    private volatile boolean isClosed;

    private RoundMember(final ClusterSetup setup, final int memberId)
    {
        isLeader = memberId == AeronRound.LEADER_ID;
        thread = new Thread(() -> run(setup, memberId), "aeron-round-" + memberId);
    }

    static RoundMember start(final ClusterSetup setup, final int memberId)
    {
        final RoundMember member = new RoundMember(setup, memberId);
        member.thread.start();
        return member;
    }

    private void run(final ClusterSetup setup, final int memberId)
    {
        // Like a node in the idle mode YIELD.
        final IdleStrategy idle = new YieldingIdleStrategy();
        try (OneThreadDriver driver = OneThreadDriver.launch(setup, memberId))
        {
            final RoundPart part = isLeader ?
                new RoundLeader(driver.aeron(), setup) : new RoundFollower(driver.aeron(), setup, memberId);
            while (!isClosed)
            {
                // Run the driver first, so that received messages are handled at once. It sends the responses in the
                // next iteration.
                idle.idle(driver.doWork() + part.doWork());
            }
        }
    }

    @Override
    public boolean isLeader()
    {
        return isLeader;
    }

    @Override
    public void close()
    {
        isClosed = true;
        try
        {
            thread.join();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            LangUtil.rethrowUnchecked(ex);
        }
    }
}
