// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.client.ClientCore;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.SimRandom;

/**
 * A simulated client that appends commands. It polls the production {@link ClientCore} at intervals, and keeps a few
 * requests in flight. It sometimes closes its session, pauses for longer than the session timeout, or crashes and is
 * replaced. Every command carries a unique number.
 */
public final class SimClient extends SimPolled implements AckHandler
{
    /** A request that has no outcome yet. */
    private record Request(long requestId, long command)
    {
    }

    private static final int MIN_COMMAND_LENGTH = 8;
    private static final int WINDOW_REQUESTS = 8;
    /** If commands have at most this length, the client gets a send window so small that it is often full. */
    private static final int MAX_SHORT_LENGTH = 60;
    private static final double RARE_OFFERS = 0.05;

    private final int clientId;
    private final Deque<Request> requests = new ArrayDeque<>();
    final List<long[]> acknowledged = new ArrayList<>();
    private ClientCore core;
    private long sessionBefore;
    private long sessionsLost;
    private long commands;
    /** The last request that was offered before an earlier one got an unknown outcome. */
    private long behindGapThrough;
    private boolean isClosing;

    SimClient(final int clientId, final SimClients clients, final SimRandom random)
    {
        super(clients, random);
        this.clientId = clientId;
        start();
        pollEvery(options.clients().pauseNs());
    }

    @Override
    public void start()
    {
        requests.clear();
        behindGapThrough = 0;
        links = clients.newLinks(random);
        final int maxLength = options.limits().maxCommandLength();
        final int requests = Math.max(WINDOW_REQUESTS, BitUtil.findNextPositivePowerOfTwo(options.clients().window()));
        final int windowBytes = maxLength > MAX_SHORT_LENGTH || requests > WINDOW_REQUESTS ?
            BitUtil.findNextPositivePowerOfTwo(requests * maxLength) : random.pick(64, 256);
        core = new ClientCore(
            links, clients.times(), links.drawOwnMember(random), requests, windowBytes, maxLength, random.nextLong());
        core.wantSession();
        links.deliverRepliesTo(core);
        sessionBefore = 0;
        isClosing = false;
    }

    /** Handles a restore from a backup: forgets the acknowledgements of the commands that were lost, and crashes. */
    @Override
    public void restore()
    {
        acknowledged.removeIf(done -> done[1] > clients.order.commandCount());
        crash();
    }

    boolean isIdle()
    {
        return requests.isEmpty() && !isClosing;
    }

    long sessionsLost()
    {
        return sessionsLost;
    }

    @Override
    public void poll(final long nowNs)
    {
        core.onTime(nowNs, this, ClientCore.NO_QUERIES);
        links.pollReplies();
        if (random.chance(0.5))
        {
            core.flush();
        }
        core.work();
        onSession(core.sessionId());
        Violation.check(core.inFlight() == requests.size(), "I14",
            "client {} counts {} requests in flight, but {} have no outcome yet", clientId, core.inFlight(),
            requests.size());
        if (!isDone && !isClosing && core.inFlight() < options.clients().window() &&
            (!clients.areRare || random.chance(RARE_OFFERS)))
        {
            final int window = options.clients().window();
            final int maxBurst = clients.areInterleaved ? 2 : window / 2;
            for (int burst = window > WINDOW_REQUESTS ? random.between(1, maxBurst) : 1; burst > 0; burst--)
            {
                offer();
            }
            links.afterOffers(core);
        }
        if (!isDone && random.chance(core.inFlight() == 0 ? 0.02 : 0.001))
        {
            isClosing = true;
        }
        if (isClosing && random.chance(0.3))
        {
            isClosing = !core.closeSession();
        }
    }

    private void onSession(final long sessionId)
    {
        if (sessionId == sessionBefore)
        {
            return;
        }
        if (sessionBefore != 0)
        {
            clients.checker.onSessionEnded(sessionBefore);
            sessionsLost += isClosing ? 0 : 1;
            isClosing = false;
        }
        if (sessionId != 0)
        {
            clients.checker.onSessionBegun(sessionId);
        }
        sessionBefore = sessionId;
    }

    private void offer()
    {
        final long command = (long)(clientId + 1) << 32 | ++commands;
        final byte[] bytes = new byte[random.between(MIN_COMMAND_LENGTH, options.limits().maxCommandLength())];
        new UnsafeBuffer(bytes).putLong(0, command);
        final long requestId = core.offer(new UnsafeBuffer(bytes), 0, bytes.length);
        if (requestId > 0)
        {
            requests.add(new Request(requestId, command));
            clients.offeredBytes += bytes.length;
        }
        else
        {
            Violation.check(requestId != Appender.TOO_LONG, "I14",
                "client {} had a command of {} bytes rejected as too long, although it is within the limit", clientId,
                bytes.length);
        }
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        final Request request = next(requestId);
        Violation.check(requestId > behindGapThrough, "I14",
            "client {} has stored request {}, which it had offered before it saw a gap", clientId, requestId);
        clients.order.onAcknowledged(request.command(), sequence);
        acknowledged.add(new long[]{ request.command(), sequence });
    }

    @Override
    public void onUnknown(final long requestId)
    {
        next(requestId);
        behindGapThrough = requests.isEmpty() ? requestId : requests.peekLast().requestId();
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        final Request request = next(requestId);
        Violation.check(reason == Appender.AFTER_GAP && requestId <= behindGapThrough, "I14",
            "client {} had request {} refused with the code {}, although no gap precedes it", clientId, requestId,
            reason);
        Violation.check(!clients.order.isInOrder(request.command()), "I14",
            "command {} is in the log, but was refused", request.command());
    }

    private Request next(final long requestId)
    {
        final Request request = requests.poll();
        Violation.check(request != null && request.requestId() == requestId, "I14",
            "client {} got the outcome of request {}, but expected that of request {}", clientId, requestId,
            request == null ? 0 : request.requestId());
        return request;
    }

    String describe()
    {
        return "client " + clientId + " session " + core.sessionId() + " pending " + requests.size() + " from " +
            (requests.isEmpty() ? 0 : requests.peek().requestId()) + " leader " + core.members().leader() +
            (isClosing ? " closing" : "") + links.describe(core.members());
    }

    @Override
    public boolean keepsSession()
    {
        return true;
    }
}
