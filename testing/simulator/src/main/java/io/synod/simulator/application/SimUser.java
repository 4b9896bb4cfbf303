// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimPolled;
import io.synod.simulator.cluster.SimSession;
import io.synod.simulator.plan.SimRandom;

/**
 * The base of clients that send commands or queries to the members' state machine. Each polls its production {@code
 * ClientCore} at random intervals.
 */
public abstract class SimUser extends SimPolled
{
    final int client;
    final Application application;
    SimSession session;
    /** Mean time between two requests, chosen to spread them over the fault phase. */
    private final long paceNs;
    private long dueNs;

    SimUser(final int client, final SimClients clients, final Application application, final int asked)
    {
        super(clients, new SimRandom(clients.options.seed(), "user" + client));
        paceNs = options.safetyNs() / Math.max(1, asked);
        this.client = client;
        this.application = application;
        clients.add(this);
        pollLater();
    }

    private void pollLater()
    {
        final long pauseNs = options.clients().pauseNs();
        events.after(random.between(pauseNs / 2, 3 * pauseNs / 2), () ->
        {
            pollUnlessPaused();
            if (!isAtEnd())
            {
                pollLater();
            }
        });
    }

    boolean hasFaults()
    {
        return !isDone && options.clients().faults() > 0;
    }

    boolean tryBegin()
    {
        if (!isDone && events.nowNs() < dueNs)
        {
            return false;
        }
        dueNs = Math.max(dueNs, events.nowNs() - paceNs) + random.exponential(paceNs);
        return true;
    }

    public abstract boolean isAtEnd();

    @Override
    public final void crash()
    {
        if (!isAtEnd())
        {
            links.crash();
            final SimSession lost = session;
            start();
            lost.loseAll("the client has died");
        }
    }

    public String describe()
    {
        return "client " + client + links.describe(session.core.members());
    }

    void connect()
    {
        links = clients.newLinks(random);
        if (isDone)
        {
            links.calm();
        }
    }
}
