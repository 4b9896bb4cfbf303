// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.AckHandler;
import io.synod.transport.client.RequestOutbox;

/**
 * Tracks which requests have received the state machine's answer, for an appender that wants every answer. It asks the
 * leader for missing answers right after a leader change, and again after each timeout. Request ids are continuous
 * across sessions.
 */
final class AnswerWindow
{
    private final int maxRequests;
    private final RequestSender sender;
    private final AnswerLengths lengths = AnswerLengths.ofCommands();
    /** Empty if answers are not wanted. */
    private boolean[] isAnswered = {};
    private final long retryIntervalNs;
    /** All requests up to this one have their answer, or will never get one. */
    private long through;
    private boolean isWanted;
    /** The last request whose answer is awaited. */
    private long expected;
    private long askedSession;
    private long askedChanges;
    private long progressNs;

    /**
     * {@code maxRequests} is a power of two. Missing answers are requested again after {@code retryIntervalNs}. This
     * window notifies {@code sender} as answers arrive.
     */
    AnswerWindow(final int maxRequests, final long retryIntervalNs, final RequestSender sender)
    {
        this.sender = sender;
        this.maxRequests = maxRequests;
        this.retryIntervalNs = retryIntervalNs;
    }

    /** Starts tracking the answers to the requests after {@code lastRequest}. */
    void want(final long lastRequest)
    {
        if (!isWanted)
        {
            isWanted = true;
            isAnswered = new boolean[maxRequests];
            through = lastRequest;
            updateSender();
        }
    }

    void expect(final long requestId)
    {
        expected = requestId;
        updateSender();
    }

    private void updateSender()
    {
        sender.answeredThrough(through, expected > through ? lengths.limit() : Integer.MAX_VALUE);
    }

    /** Whether the answer to a command is outstanding. */
    boolean isWaiting()
    {
        return expected > through;
    }

    boolean isWanted()
    {
        return isWanted;
    }

    boolean hasCapacity(final long nextRequestId)
    {
        return !isWanted || nextRequestId - through < isAnswered.length;
    }

    boolean lacks(final long requestId)
    {
        return isWanted && requestId > through && !isAnswered[indexOf(requestId)];
    }

    /**
     * Marks a request as done: its answer has arrived, is lost, or is not awaited. Returns false if it was already
     * done, or answers are not wanted.
     */
    boolean markDone(final long requestId, final long nowNs)
    {
        if (!lacks(requestId))
        {
            return false;
        }
        isAnswered[indexOf(requestId)] = true;
        // Only the oldest request counts as progress. Its answer may be lost even though later answers keep arriving.
        if (requestId == through + 1)
        {
            progressNs = nowNs;
        }
        while (isAnswered[indexOf(through + 1)])
        {
            through++;
            isAnswered[indexOf(through)] = false;
        }
        updateSender();
        return true;
    }

    boolean markDone(final long requestId, final int length, final long nowNs)
    {
        lengths.add(length);
        return markDone(requestId, nowNs);
    }

    /** Reports the missing answers up to a request as lost, because members no longer have them. */
    void reportLost(final long lastRequest, final AckHandler handler, final long nowNs)
    {
        final long last = isWanted ? lastRequest : 0;
        for (long requestId = through + 1; requestId <= last; requestId++)
        {
            if (markDone(requestId, nowNs))
            {
                handler.onAnswerLost(requestId);
            }
        }
    }

    /** A part of a long answer counts as progress, so that the answer is not requested again meanwhile. */
    void onPart(final long nowNs)
    {
        progressNs = nowNs;
    }

    private int indexOf(final long requestId)
    {
        return (int)requestId & isAnswered.length - 1;
    }

    /**
     * Asks the leader for answers, if the leader does not yet know that this client wants all of them, or if some are
     * overdue.
     *
     * @param ackedThrough all requests through this one are acknowledged.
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
