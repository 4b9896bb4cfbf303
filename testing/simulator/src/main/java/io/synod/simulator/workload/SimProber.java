// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.ArrayDeque;
import java.util.Queue;

import io.synod.Consistency;
import io.synod.simulator.cluster.ClientListener;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimPolled;
import io.synod.simulator.cluster.SimSession;
import io.synod.simulator.plan.SimRandom;

/** A client of {@link FaultyMachine}s that sends one request at a time, and counts the answers. */
public final class SimProber extends SimPolled implements ClientListener
{
    private static final int CLIENT = 1;

    /** What the client sends without being told to. */
    public enum Load
    {
        NONE, COMMANDS, LINEARIZABLE_QUERIES, LOCAL_QUERIES
    }

    public Load load = Load.NONE;
    public long answers;
    public long corruptAnswers;
    private final Queue<Byte> ordered = new ArrayDeque<>();
    private SimSession session;
    private int requests;

    public SimProber(final SimClients clients, final SimRandom random)
    {
        super(clients, random);
        clients.add(this);
        start();
        pollEvery(options.clients().pauseNs());
    }

    @Override
    public void start()
    {
        links = clients.newLinks(random);
        session = new SimSession(CLIENT, clients, links, random.nextLong(), this);
        session.core.wantAnswers();
    }

    /** Sends one command, whatever the load is. */
    public void order(final byte command)
    {
        ordered.add(command);
    }

    public boolean isIdle()
    {
        return ordered.isEmpty() && session.waiting() == 0 && !session.isAsking();
    }

    @Override
    public void poll(final long nowNs)
    {
        session.poll(nowNs);
        if (session.waiting() > 0 || session.isAsking() || !session.core.isConnected())
        {
            return;
        }
        if (!ordered.isEmpty() || load == Load.COMMANDS)
        {
            if (session.offer(++requests, new byte[] {ordered.isEmpty() ? FaultyMachine.PLAIN : ordered.peek()}, true))
            {
                ordered.poll();
            }
            session.core.flush();
        }
        else if (load != Load.NONE)
        {
            session.ask(
                ++requests, new byte[1], load == Load.LOCAL_QUERIES ? Consistency.LOCAL : Consistency.LINEARIZABLE);
        }
    }

    @Override
    public void onAnswer(final int client, final int number, final long sequence, final byte[] answer)
    {
        answers++;
        corruptAnswers += FaultyMachine.isCorrupt(answer) ? 1 : 0;
    }

    @Override
    public void onNoAnswer(final int client, final int number, final RuntimeException reason)
    {
        // The session has ended during the network faults. The checks count only answers.
    }
}
