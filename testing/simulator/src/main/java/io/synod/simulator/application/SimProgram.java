// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.List;

import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimLink;
import io.synod.simulator.cluster.SimParticipant;
import io.synod.simulator.environment.SimClock;
import io.synod.simulator.plan.SimRandom;

/** A client that runs a user's program, and restarts it after each crash until it finishes. */
public final class SimProgram implements SimParticipant
{
    private static final int LEADER_TIMEOUTS_TO_START = 6;

    public final int client;
    final SimClients clients;
    final Application application;
    final SimRandom random;
    final SimClock clock;
    /** The running process; null before the first start, and between a crash and the next start. */
    private SimProcess process;
    private int lastNumber;
    private boolean isCalm;
    private boolean isAtEnd;

    public SimProgram(final int client, final SimClients clients, final Application application)
    {
        this.client = client;
        this.clients = clients;
        this.application = application;
        random = new SimRandom(clients.options.seed(), "program" + client);
        clock = new SimClock(clients.options, clients.events, random);
        clients.add(this);
        startAfter(random.chance(0.5) ? 0 :
            random.between(0, LEADER_TIMEOUTS_TO_START * clients.options.timing().leaderTimeoutNs()));
    }

    private void startAfter(final long delayNs)
    {
        clients.events.after(delayNs, () ->
        {
            process = new SimProcess(this);
            if (isCalm)
            {
                process.calm();
            }
        });
    }

    /** Returns the next request number. Numbers start at 1, and continue across restarts of the program. */
    int nextNumber()
    {
        return ++lastNumber;
    }

    void trace(final String event)
    {
        application.onProcess(client, event);
    }

    void onFinished()
    {
        isAtEnd = true;
    }

    @Override
    public List<SimLink> linksTo(final int memberId)
    {
        return process == null ? List.of() : process.linksTo(memberId);
    }

    @Override
    public void crash()
    {
        if (process != null && process.isAlive())
        {
            trace("dies");
            process.die();
            process = null;
            startAfter(random.exponential(clients.options.timing().leaderTimeoutNs()));
        }
    }

    @Override
    public void pause(final long durationNs)
    {
        if (process != null && process.isAlive() && !isCalm)
        {
            process.pause(durationNs);
        }
    }

    @Override
    public void finish()
    {
        isCalm = true;
        if (process != null)
        {
            process.calm();
        }
    }

    public boolean isAtEnd()
    {
        return isAtEnd;
    }

    /** Whether the program waits for nothing, so that only another program could make it finish. */
    public boolean isIdle()
    {
        return process != null && process.isIdle();
    }

    public String describe()
    {
        return process == null ? "it has not started" : process.describe();
    }
}
