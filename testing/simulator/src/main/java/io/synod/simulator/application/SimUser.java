// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import io.synod.simulator.cluster.SimApplication;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.plan.SimRandom;

/** The base of clients that send commands or queries to the members' state machine. */
public abstract class SimUser extends SimApplication
{
    final int id;
    final Application application;
    /** Mean time between two requests, chosen to spread them over the fault phase. */
    private final long paceNs;
    private long dueNs;

    SimUser(final int id, final SimClients clients, final Application application, final int asked)
    {
        super(clients, new SimRandom(clients.options.seed(), "user" + id));
        paceNs = options.safetyNs() / Math.max(1, asked);
        this.id = id;
        this.application = application;
        clients.add(this);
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

    @Override
    public String describe()
    {
        return "client " + id + client.describe();
    }
}
