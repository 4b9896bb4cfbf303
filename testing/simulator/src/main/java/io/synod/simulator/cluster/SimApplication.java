// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import io.synod.simulator.environment.SimClock;
import io.synod.simulator.environment.SimPart;
import io.synod.simulator.plan.SimRandom;

/** The base of workloads that use a {@link WholeClient}. Its process pauses, and is replaced when it crashes. */
public abstract class SimApplication extends SimPart implements SimParticipant
{
    public final SimClients clients;
    /** This and the next belong to the current process. */
    public WholeClient client;
    public ClientProcess process;
    /** Whether the fault phase is over. */
    public boolean isDone;
    private final SimClock clock;
    private final Queue<Runnable> late = new ArrayDeque<>();
    private long pausedUntilNs;
    private int crashes;

    protected SimApplication(final SimClients clients, final SimRandom random)
    {
        super(clients.options, clients.events, random);
        this.clients = clients;
        clock = new SimClock(options, events, random);
    }

    /** Prepares a new process, which has a new {@link #client}. */
    protected abstract void onStart();

    /** Called at random intervals, except in a pause, until {@link #isAtEnd}. */
    protected abstract void poll();

    /** Called before the process is replaced. */
    protected void onCrash()
    {
        // By default, nothing outlives the process.
    }

    public abstract boolean isAtEnd();

    /** Says what the application waits for. */
    public abstract String describe();

    /** Starts the first process, or the one after a crash. */
    public final void start()
    {
        final int life = crashes;
        process = (delayNs, action) -> events.after(clock.elapsedNs(delayNs), () ->
        {
            if (life == crashes)
            {
                late.add(action);
                resume();
            }
        });
        client = newClient(clock);
        if (isDone)
        {
            client.calm();
        }
        onStart();
        pollLater();
    }

    protected WholeClient newClient(final SimClock ownClock)
    {
        return WholeClient.outside(clients.cluster.nodes, random, ownClock, process);
    }

    private void pollLater()
    {
        final long pauseNs = options.clients().pauseNs();
        process.after(random.between(pauseNs / 2, 3 * pauseNs / 2), () ->
        {
            if (!isAtEnd())
            {
                // Before the poll, which may replace the process.
                pollLater();
                poll();
            }
        });
    }

    private void resume()
    {
        while (events.nowNs() >= pausedUntilNs && !late.isEmpty())
        {
            late.remove().run();
        }
    }

    @Override
    public final void crash()
    {
        if (!isAtEnd())
        {
            crashes++;
            late.clear();
            client.crash();
            onCrash();
            start();
        }
    }

    @Override
    public final void pause(final long durationNs)
    {
        pausedUntilNs = isDone ? 0 : events.nowNs() + durationNs;
        events.after(durationNs, this::resume);
    }

    @Override
    public final List<SimLink> linksTo(final int memberId)
    {
        return client.linksTo(memberId);
    }

    @Override
    public final void finish()
    {
        isDone = true;
        client.calm();
        pause(0);
    }
}
