// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.BufferClaim;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;

/** The client of {@link AeronRound}. It sends commands to the leader, which reports how many reached a majority. */
final class RoundClient implements Client
{
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int FRAGMENT_LIMIT = 64;

    private final OneThreadDriver driver;
    private final ExclusivePublication commands;
    private final Subscription acks;
    private final FragmentAssembler handler =
        new FragmentAssembler((buffer, offset, length, header) -> this.ackedThrough = buffer.getLong(offset) - 1);
    private final BufferClaim claim = new BufferClaim();
    private long ackedThrough = -1;
    private long reportedThrough = -1;

    RoundClient(final ClusterSetup setup)
    {
        driver = new OneThreadDriver(setup, setup.members());
        try
        {
            acks = driver.aeron().addSubscription(
                AeronRound.channel(setup, setup.members()), AeronRound.ACKS_STREAM_ID);
            commands = driver.aeron().addExclusivePublication(
                AeronRound.channel(setup, AeronRound.LEADER_ID), AeronRound.COMMANDS_STREAM_ID);
            awaitLeader();
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietClose(driver);
            throw ex;
        }
    }

    private void awaitLeader()
    {
        final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
        while (!commands.isConnected() || !acks.isConnected())
        {
            driver.doWork();
            if (System.nanoTime() - deadlineNs > 0)
            {
                LangUtil.rethrowUnchecked(new TimeoutException("no leader, or not all of its followers"));
            }
        }
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (length > commands.maxPayloadLength())
        {
            return AeronRound.isAccepted(commands.offer(command, 0, length));
        }
        if (!AeronRound.isAccepted(commands.tryClaim(length, claim)))
        {
            return false;
        }
        claim.putBytes(command, 0, length);
        claim.commit();
        return true;
    }

    @Override
    public int poll(final Acks listener)
    {
        final int work = driver.doWork() + acks.poll(handler, FRAGMENT_LIMIT);
        while (reportedThrough < ackedThrough)
        {
            listener.onAck(++reportedThrough);
        }
        return work;
    }

    @Override
    public void close()
    {
        driver.close();
    }
}
