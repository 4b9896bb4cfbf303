// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.List;

/** The base of simulated clients. It polls the production client code at random intervals, except in a pause. */
abstract class SimPolled extends SimPart implements SimParticipant
{
    final SimClients clients;
    final SimClock clock;
    /** Null while the client has no links. */
    SimLinks links;
    /** Whether the fault phase is over, so that the client sends no new requests. */
    boolean isDone;
    private long pausedUntilNs;

    SimPolled(final SimClients clients, final SimRandom random)
    {
        super(clients.options, clients.events, random);
        this.clients = clients;
        clock = new SimClock(options, events, random);
    }

    final void pollEvery(final long pauseNs)
    {
        events.after(random.between(pauseNs / 2, 3 * pauseNs / 2), () ->
        {
            pollEvery(pauseNs);
            pollUnlessPaused();
        });
    }

    final void pollUnlessPaused()
    {
        if (events.nowNs() >= pausedUntilNs)
        {
            poll(clock.localNs());
        }
    }

    abstract void poll(long nowNs);

    /** Starts a new client, with new links and no pending requests. */
    abstract void start();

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
