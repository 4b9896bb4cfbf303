// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

import io.synod.Appender;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.client.AdminRequests;
import io.synod.client.ClientCore;
import io.synod.client.PositionSaver;
import io.synod.client.StartFinder;
import io.synod.client.aeron.PollingThreads;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.aeron.WaitCause;
import io.synod.failure.Reason;
import io.synod.transport.client.StartFound;

/** Looks up where a subscription starts, blocking. All its requests share one connection and one deadline. */
final class StartLookup implements AutoCloseable
{
    private final IdleStrategy idle = PollingThreads.newBlockingIdleStrategy();
    private final long beganNs = System.nanoTime();
    private final RemoteClient client;
    private final Start start;
    private final Duration timeout;
    private final StartFinder finder;

    /** Takes ownership of the client. */
    StartLookup(final RemoteClient client, final Start start, final Duration timeout)
    {
        this.client = client.asLookup();
        this.start = start;
        this.timeout = timeout;
        finder = new StartFinder(client.core());
    }

    StartFound findEnd(final String name)
    {
        finder.findEnd(AdminRequests.LEADER, name);
        return awaitResult();
    }

    long findTime(final int memberId, final long timeNs)
    {
        finder.findTime(memberId, timeNs);
        return awaitResult().sequence();
    }

    /** Saves a position. A refusal is ignored here, because the subscription asks again and reports it. */
    void save(final String name, final long sequence)
    {
        final PositionSaver saver = new PositionSaver(client.core());
        saver.save(name, sequence);
        await(() -> !saver.isWaiting());
    }

    /** As {@link #save}, for {@link PositionSaver#saveStart}. */
    void saveStart(final String name, final long sequence, final long timeNs)
    {
        final PositionSaver saver = new PositionSaver(client.core());
        saver.saveStart(name, sequence, timeNs);
        await(() -> !saver.isWaiting());
    }

    private StartFound awaitResult()
    {
        await(finder::isDone);
        return finder.result();
    }

    private void await(final BooleanSupplier isDone)
    {
        while (true)
        {
            refuseIfInterrupted();
            idle.idle(poll());
            if (isDone.getAsBoolean())
            {
                return;
            }
            if (client.obstacle() == Appender.CLOSED)
            {
                throw failure(Reason.CLOSED, "the log was closed");
            }
            if (client.obstacle() == Appender.UNSUPPORTED)
            {
                throw failure(Reason.UNSUPPORTED, WaitCause.OUTDATED_MEMBERS.text());
            }
            if (System.nanoTime() - beganNs >= timeout.toNanos())
            {
                throw timedOut();
            }
        }
    }

    private int poll()
    {
        try
        {
            return client.poll(ClientCore.NO_COMMANDS);
        }
        catch (final AgentTerminationException ex)
        {
            refuseIfInterrupted();
            throw new SynodException(Reason.FAULTED, "cannot subscribe from " + start + ": " + ex.getMessage(), ex);
        }
    }

    private void refuseIfInterrupted()
    {
        if (Thread.currentThread().isInterrupted())
        {
            throw failure(Reason.INTERRUPTED, "the thread was interrupted");
        }
    }

    private SynodException timedOut()
    {
        final WaitCause cause = client.waitCause();
        // If no cause is known, report NO_LEADER. A leader that was just cut off from the other members still looks
        // healthy to its clients.
        final Reason reason = cause.reason() == Reason.TIMED_OUT ? Reason.NO_LEADER : cause.reason();
        return failure(reason, "no result within " + timeout.toSeconds() + " s: " + cause.text());
    }

    private SynodException failure(final Reason reason, final String cause)
    {
        return new SynodException(reason, "cannot subscribe from " + start + ": " + cause);
    }

    @Override
    public void close()
    {
        client.close();
    }
}
