// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.List;

import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimSession;

/** A client that submits commands to the members' state machine, and waits for each answer. */
public final class SimSubmitter extends SimUser
{
    /** The probability that the client sends a burst of commands and then pauses. */
    private static final double BURST_CHANCE = 0.1;

    private final List<byte[]> commands;
    private int offered;
    private int window;

    /** Creates a client that sends the commands in order, skipping null ones. */
    public SimSubmitter(
        final int client, final SimClients clients, final Application application, final List<byte[]> commands)
    {
        super(client, clients, application, commands.size());
        this.commands = commands;
        start();
    }

    @Override
    public void start()
    {
        connect();
        window = random.pick(1, 2, SimSession.WINDOW_REQUESTS, SimSession.WINDOW_REQUESTS);
        session = new SimSession(client, clients, links, random.nextLong(), application);
        session.core.wantAnswers();
    }

    @Override
    public void poll(final long nowNs)
    {
        session.poll(nowNs);
        final boolean isBurst = hasFaults() && random.chance(BURST_CHANCE);
        final int before = offered;
        while (offered < commands.size() && session.core.isConnected() && session.waiting() < window &&
            application.maySend(client, offered + 1, commands.size()) &&
            (isBurst && offered > before || tryBegin()) && offer())
        {
            offered++;
        }
        session.core.flush();
        if (isBurst && offered > before)
        {
            // Pause with answers outstanding, to test that whichever member leads afterward still has them.
            pause(random.exponential(2 * options.timing().leaderTimeoutNs()));
        }
    }

    private boolean offer()
    {
        final byte[] command = commands.get(offered);
        final boolean isSent = command != null && session.offer(offered + 1, command, true);
        if (isSent)
        {
            application.onCommand(client, offered + 1, command);
        }
        return command == null || isSent;
    }

    @Override
    public boolean isAtEnd()
    {
        return offered == commands.size() && session.waiting() == 0;
    }
}
