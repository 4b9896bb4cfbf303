// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;

import io.synod.Append;
import io.synod.Consistency;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.simulator.cluster.ClientListener;
import io.synod.simulator.cluster.ClientProcess;
import io.synod.simulator.cluster.SimSession;

/**
 * A simulated process's client of one log of {@link WholeNodes}. It runs the production client code over simulated
 * links. Like a real client, it connects on the first request, and disconnects when it has been idle for one second.
 */
public final class LogClient
{
    private static final long POLL_NS = 25_000_000L;
    private static final long IDLE_NS = 1_000_000_000L;

    /** Receives the outcome of a request. Either {@code reply} or {@code failure} is null. */
    public interface Receiver
    {
        void onOutcome(long sequence, byte[] reply, RuntimeException failure);
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Request(byte[] bytes, Append append, Consistency consistency, Receiver receiver)
    {
    }

    private final WholeNodes whole;
    private final int logId;
    private final int nodeId;
    private final ClientProcess owner;
    private final Map<Integer, Request> waiting = new TreeMap<>();
    /** The numbers of the requests that wait for a connection, or for capacity in the session. */
    private final Queue<Integer> unsent = new ArrayDeque<>();
    private final Set<Long> sessions = new HashSet<>();
    /** The links to the members. This and {@code session} are null while there is no connection. */
    private NodeLinks links;
    private SimSession session;
    private boolean isPollScheduled;
    private long usedNs;
    private int lastNumber;

    /**
     * Creates a client. {@code nodeId} is the client's node, or {@link WholeNodes#OUTSIDE}. That node's link failures
     * also affect the client.
     */
    public LogClient(final WholeNodes whole, final int logId, final int nodeId, final ClientProcess owner)
    {
        this.whole = whole;
        this.logId = logId;
        this.nodeId = nodeId;
        this.owner = owner;
    }

    /**
     * Sends a request after a delay: a command if {@code consistency} is null, and otherwise a query. Commands are sent
     * in the order in which their delays end.
     */
    public void sendAfter(
        final long delayNs, final byte[] bytes, final Consistency consistency, final Receiver receiver)
    {
        sendAfter(delayNs, new Request(bytes, null, consistency, receiver));
    }

    /** As {@link #sendAfter}, for commands with subjects or conditions. Their reply is empty. */
    public void publishAfter(final long delayNs, final Append append, final Receiver receiver)
    {
        sendAfter(delayNs, new Request(null, append, null, receiver));
    }

    /** Whether this client has opened a session. */
    public boolean hasOpened(final long sessionId)
    {
        return sessions.contains(sessionId);
    }

    private void sendAfter(final long delayNs, final Request request)
    {
        owner.after(delayNs, () ->
        {
            waiting.put(++lastNumber, request);
            unsent.add(lastNumber);
            lastNumber += request.append == null ? 0 : request.append.parts().size() - 1;
            poll();
        });
    }

    /** Stops this client without notifying the members. */
    public void crash()
    {
        if (links != null)
        {
            links.all.crash();
        }
        links = null;
        session = null;
    }

    private void poll()
    {
        final long nowNs = whole.events.nowNs();
        usedNs = waiting.isEmpty() ? usedNs : nowNs;
        if (whole.isDropped(logId))
        {
            abandon(SynodException.unsafeToRetry(Reason.NO_SUCH_LOG, "log " + logId + " was dropped", null));
        }
        else if (links != null && !links.isOf(whole.log(logId)))
        {
            abandon(new UnknownOutcomeException("log " + logId + " was formed again"));
        }
        else if (links != null && nowNs - usedNs >= IDLE_NS)
        {
            session.close();
            crash();
        }
        else if (links != null || !waiting.isEmpty() && whole.log(logId) != null)
        {
            exchange(nowNs);
        }
        if (!isPollScheduled && (links != null || !waiting.isEmpty()))
        {
            isPollScheduled = true;
            owner.after(POLL_NS, () ->
            {
                isPollScheduled = false;
                poll();
            });
        }
    }

    private void exchange(final long nowNs)
    {
        if (links == null)
        {
            links = new NodeLinks(whole, logId, nodeId, () -> owner.after(0, this::poll));
            session = new SimSession(0, whole.log(logId).clients, links.all, whole.random.nextLong(), new Outcomes());
        }
        links.followNetwork();
        session.poll(nowNs);
        boolean hasCapacity = true;
        for (final Integer number : List.copyOf(unsent))
        {
            final Request request = waiting.get(number);
            if (request.consistency() != null)
            {
                unsent.remove(number);
                session.ask(number, request.bytes(), request.consistency());
            }
            else
            {
                hasCapacity = hasCapacity && (request.append == null ? session.offer(number, request.bytes(), true) :
                    session.publish(number, request.append)) && unsent.remove(number);
            }
        }
        // Send the queries that were just added.
        session.core.work();
        session.core.flush();
    }

    private void abandon(final RuntimeException failure)
    {
        final List<Request> lost = List.copyOf(waiting.values());
        waiting.clear();
        unsent.clear();
        crash();
        lost.forEach(request -> request.receiver.onOutcome(0, null, failure));
    }

    /**
     * Passes replies and failures to each request's receiver. A plain command waits for its reply, which follows
     * its acknowledgement.
     */
    private final class Outcomes implements ClientListener
    {
        @Override
        public void onAnswer(final int client, final int number, final long sequence, final byte[] answer)
        {
            waiting.remove(number).receiver.onOutcome(sequence, answer, null);
        }

        @Override
        public void onNoAnswer(final int client, final int number, final RuntimeException reason)
        {
            // Only the first command of a group has a receiver.
            if (waiting.containsKey(number))
            {
                waiting.remove(number).receiver.onOutcome(0, null, reason);
            }
        }

        @Override
        public void onAcknowledged(final int client, final int number, final long sequence)
        {
            if (waiting.containsKey(number) && waiting.get(number).append != null)
            {
                onAnswer(client, number, sequence, new byte[0]);
            }
        }

        @Override
        public void onSession(final int client, final long sessionId, final LongToIntFunction numbers)
        {
            sessions.add(sessionId);
        }
    }
}
