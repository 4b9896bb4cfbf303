// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.List;

import io.synod.simulator.environment.SimClock;
import io.synod.simulator.environment.SimPart;
import io.synod.simulator.plan.SimRandom;

/** The base of simulated clients. It polls the production client code at random intervals, except in a pause. */
public abstract class SimPolled extends SimPart implements SimParticipant
{
    public final SimClients clients;
    final SimClock clock;
    /** Null while the client has no links. */
    public SimLinks links;
    /** Whether the fault phase is over, so that the client sends no new requests. */
    public boolean isDone;
    private long pausedUntilNs;

    public SimPolled(final SimClients clients, final SimRandom random)
    {
        super(clients.options, clients.events, random);
        this.clients = clients;
        clock = new SimClock(options, events, random);
    }

    public final void pollEvery(final long pauseNs)
    {
        events.after(random.between(pauseNs / 2, 3 * pauseNs / 2), () ->
        {
            pollEvery(pauseNs);
            pollUnlessPaused();
        });
    }

    public final void pollUnlessPaused()
    {
        if (events.nowNs() >= pausedUntilNs)
        {
            if (links != null && links.hasOwnMemberCrashed())
            {
                crash();
            }
            poll(clock.localNs());
        }
    }

    public abstract void poll(long nowNs);

    /** Starts a new client, with new links and no pending requests. */
    public abstract void start();

    @Override
    public void crash()
    {
        if (!isDone)
        {
            links.crash();
            start();
        }
    }

    @Override
    public List<SimLink> linksTo(final int memberId)
    {
        return List.of(links.link(memberId));
    }

    @Override
    public final void pause(final long durationNs)
    {
        pausedUntilNs = isDone ? 0 : events.nowNs() + durationNs;
    }

    /** Stops the client permanently, without notifying the members. */
    final void leave()
    {
        pausedUntilNs = Long.MAX_VALUE;
    }

    @Override
    public void finish()
    {
        isDone = true;
        pausedUntilNs = 0;
        if (links != null)
        {
            links.calm();
        }
    }
}
