// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.synod.simulator.cluster.SimClients;

/** A client that submits commands to the members' state machine, and waits for each answer. */
public final class SimSubmitter extends SimUser
{
    /** The probability that the client sends a burst of commands and then pauses. */
    private static final double BURST_CHANCE = 0.1;

    private final List<byte[]> commands;
    private RequestRecorder requests;
    private int offered;
    private int window;

    /** Creates a client that sends the commands in order, skipping null ones. */
    public SimSubmitter(
        final int id, final SimClients clients, final Application application, final List<byte[]> commands)
    {
        super(id, clients, application, commands.size());
        this.commands = commands;
        start();
    }

    @Override
    protected void onStart()
    {
        window = random.pick(1, 2, 8, 8);
        requests = new RequestRecorder(id, clients.cluster, application, process);
        client.observe(requests);
    }

    @Override
    protected void poll()
    {
        final boolean isBurst = hasFaults() && random.chance(BURST_CHANCE);
        final int before = offered;
        while (offered < commands.size() && requests.waiting().size() < window &&
            application.maySend(id, offered + 1, commands.size()) && (isBurst && offered > before || tryBegin()))
        {
            final byte[] command = commands.get(offered++);
            if (command != null)
            {
                application.onCommand(id, offered, command);
                final CompletableFuture<?> unused = requests.submit(offered, client.log().submitAsync(command));
            }
        }
        if (isBurst && offered > before)
        {
            // Pause with answers outstanding, to test that whichever member leads afterward still has them.
            client.step();
            pause(random.exponential(2 * options.timing().leaderTimeoutNs()));
        }
    }

    @Override
    protected void onCrash()
    {
        requests.onCrash();
    }

    @Override
    public boolean isAtEnd()
    {
        return offered == commands.size() && requests.waiting().isEmpty();
    }
}
