// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;

import io.synod.Consistency;
import io.synod.annotation.Internal;

/** The production client core on simulated links to a {@link MachineCluster}. */
@Internal
public final class MachineClient
{
    /** A command or query, and who is told its outcome, once. */
    public interface Request
    {
        byte[] bytes();

        /** Returns null for a command. */
        Consistency consistency();

        void onReply(long sequence, byte[] reply);

        void onFailure(RuntimeException failure);
    }

    private final SimLinks links;
    private final SimSession session;
    private final Runnable wakeLeader;
    private final Map<Integer, Request> waiting = new TreeMap<>();
    /** The numbers of the commands that wait for a session with room. */
    private final Queue<Integer> unsent = new ArrayDeque<>();
    private int lastNumber;

    MachineClient(final SimClients clients, final SimRandom random, final Runnable wakeLeader)
    {
        this.wakeLeader = wakeLeader;
        links = clients.newLinks(random);
        session = new SimSession(0, clients, links, random.nextLong(), new Outcomes());
    }

    public void send(final Request request)
    {
        waiting.put(++lastNumber, request);
        if (request.consistency() == null)
        {
            unsent.add(lastNumber);
        }
        else
        {
            session.ask(lastNumber, request.bytes(), request.consistency());
        }
    }

    public void poll(final long nowNs)
    {
        session.poll(nowNs);
        while (!unsent.isEmpty() && session.submit(unsent.peek(), waiting.get(unsent.peek()).bytes()))
        {
            unsent.remove();
        }
        session.flush();
        if (isWaiting())
        {
            wakeLeader.run();
        }
    }

    public boolean isWaiting()
    {
        return !waiting.isEmpty();
    }

    void calm()
    {
        links.calm();
    }

    /** Ends this client without a word to the members, and returns the requests that have no outcome. */
    public List<Request> vanish()
    {
        links.vanish();
        return List.copyOf(waiting.values());
    }

    private final class Outcomes implements ClientListener
    {
        @Override
        public void onSession(final int client, final long sessionId, final LongToIntFunction numbers)
        {
            // Requests continue in the new session.
        }

        @Override
        public void onAcknowledged(final int client, final int number, final long sequence)
        {
            // The reply follows.
        }

        @Override
        public void onAnswer(final int client, final int number, final long sequence, final byte[] answer)
        {
            waiting.remove(number).onReply(sequence, answer);
        }

        @Override
        public void onNoAnswer(final int client, final int number, final RuntimeException reason)
        {
            waiting.remove(number).onFailure(reason);
        }
    }
}
