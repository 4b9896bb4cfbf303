// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.simulator.cluster.SimApplication;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.WholeClient;
import io.synod.simulator.plan.SimRandom;

/** A client of {@link FaultyMachine}s that sends one request at a time, and counts the answers. */
public final class SimProber extends SimApplication
{
    /** What the client sends without being told to. */
    public enum Load
    {
        NONE, COMMANDS, LINEARIZABLE_QUERIES, LOCAL_QUERIES
    }

    public Load load = Load.NONE;
    public long answers;
    public long corruptAnswers;
    private final Queue<Byte> ordered = new ArrayDeque<>();
    private boolean isWaiting;

    public SimProber(final SimClients clients, final SimRandom random)
    {
        super(clients, random);
        clients.add(this);
        start();
    }

    /** Sends one command, whatever the load is. */
    public void order(final byte command)
    {
        ordered.add(command);
    }

    public boolean isIdle()
    {
        return ordered.isEmpty() && !isWaiting;
    }

    @Override
    protected void onStart()
    {
        isWaiting = false;
    }

    @Override
    protected void poll()
    {
        if (isWaiting)
        {
            return;
        }
        if (!ordered.isEmpty() || load == Load.COMMANDS)
        {
            await(client.log().submitAsync(new byte[] {ordered.isEmpty() ? FaultyMachine.PLAIN : ordered.remove()}));
        }
        else if (load != Load.NONE)
        {
            await(client.log()
                .queryAsync(new byte[1], load == Load.LOCAL_QUERIES ? Consistency.LOCAL : Consistency.LINEARIZABLE));
        }
    }

    /** A request fails if its session ends during the network faults. The checks count only answers. */
    private void await(final CompletableFuture<byte[]> request)
    {
        isWaiting = true;
        final CompletableFuture<byte[]> unused = request.whenComplete((answer, failure) -> process.after(0, () ->
        {
            WholeClient.checkExpected(failure);
            isWaiting = false;
            answers += failure == null ? 1 : 0;
            corruptAnswers += failure == null && FaultyMachine.isCorrupt(answer) ? 1 : 0;
        }));
    }

    @Override
    public boolean isAtEnd()
    {
        return false;
    }

    @Override
    public String describe()
    {
        return "the prober" + client.describe();
    }
}
