// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.AckHandler;
import io.synod.transport.client.RequestOutbox;

/**
 * Which requests have the answer of the state machine, for an appender that waits for each. A new leader is asked at
 * once for those that may be lost, and any leader again if none comes. Request ids count over all sessions.
 */
final class ReplyWindow
{
    private final int maxRequests;
    private final RequestSender sender;
    private final ReplyLengths lengths = ReplyLengths.ofCommands();
    /** Empty if answers are not wanted. */
    private boolean[] isAnswered = {};
    private final long retryIntervalNs;
    /** All requests up to this one have their answer, or will have none. */
    private long through;
    private boolean isWanted;
    /** The last request whose answer is waited for. */
    private long expected;
    private long askedSession;
    private long askedChanges;
    private long progressNs;

    /**
     * No request yet.
     *
     * @param maxRequests     the most that may be without an answer, a power of two.
     * @param retryIntervalNs time after which missing answers are asked for again.
     * @param sender          is told how far answers have come.
     */
    ReplyWindow(final int maxRequests, final long retryIntervalNs, final RequestSender sender)
    {
        this.sender = sender;
        this.maxRequests = maxRequests;
        this.retryIntervalNs = retryIntervalNs;
    }

    /** Answers to requests behind this one may be waited for from now on. */
    void want(final long lastRequest)
    {
        if (!isWanted)
        {
            isWanted = true;
            isAnswered = new boolean[maxRequests];
            through = lastRequest;
            tellSender();
        }
    }

    /** The next request waits for its answer. */
    void expect(final long requestId)
    {
        expected = requestId;
        tellSender();
    }

    private void tellSender()
    {
        sender.answeredThrough(through, expected > through ? lengths.limit() : Integer.MAX_VALUE);
    }

    boolean isWanted()
    {
        return isWanted;
    }

    boolean hasRoom(final long nextRequestId)
    {
        return !isWanted || nextRequestId - through < isAnswered.length;
    }

    boolean lacks(final long requestId)
    {
        return isWanted && requestId > through && !isAnswered[indexOf(requestId)];
    }

    /**
     * A request has its answer, or will never have one, or nobody waits for it. False if that was so already, or
     * answers are not wanted.
     */
    boolean take(final long requestId, final long nowNs)
    {
        if (!lacks(requestId))
        {
            return false;
        }
        isAnswered[indexOf(requestId)] = true;
        // Only the oldest one counts: others may come for ever while it is lost.
        if (requestId == through + 1)
        {
            progressNs = nowNs;
        }
        while (isAnswered[indexOf(through + 1)])
        {
            through++;
            isAnswered[indexOf(through)] = false;
        }
        tellSender();
        return true;
    }

    /** As {@link #take}, with the answer's length. */
    boolean take(final long requestId, final int length, final long nowNs)
    {
        lengths.add(length);
        return take(requestId, nowNs);
    }

    /** Members no longer have the answers up to a request. */
    void lose(final long lastRequest, final AckHandler handler, final long nowNs)
    {
        final long last = isWanted ? lastRequest : 0;
        for (long requestId = through + 1; requestId <= last; requestId++)
        {
            if (take(requestId, nowNs))
            {
                handler.onAnswerLost(requestId);
            }
        }
    }

    /** A part of a long answer has come. Until the rest is there, nothing is asked for again. */
    void onPart(final long nowNs)
    {
        progressNs = nowNs;
    }

    private int indexOf(final long requestId)
    {
        return (int)requestId & isAnswered.length - 1;
    }

    /**
     * Asks the leader for answers if it does not know yet that this client wants each, or if some are overdue.
     *
     * @param ackedThrough last request that is acknowledged, with all before it.
     */
    int ask(
        final RequestOutbox leader,
        final long changes,
        final long ackedThrough,
        final long nowNs)
    {
        final boolean isNew = sender.sessionId() != askedSession || changes != askedChanges;
        if (isWanted && (isNew || ackedThrough > through && nowNs - progressNs >= retryIntervalNs) &&
            leader.sendAskAnswers(sender.sessionId(), sender.numberOf(through + 1)))
        {
            askedSession = sender.sessionId();
            askedChanges = changes;
            progressNs = nowNs;
            return 1;
        }
        return 0;
    }
}
