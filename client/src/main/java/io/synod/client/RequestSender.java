// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.protocol.AppendRequest;
import io.synod.transport.client.RequestEncoder;

/**
 * Sends the requests in a {@link RequestWindow} to the leader in order, batches short ones, and resends those that may
 * be lost. A request has an <i>id</i>, which keeps counting
 * across the client's sessions, and a <i>number</i>, which starts at 1 in each session. The id is the number plus
 * {@code sessionBase}. Single-threaded.
 */
final class RequestSender
{
    /** The lower bound of {@link #byteLimit}: one frame of commands. */
    private static final int MIN_BYTE_LIMIT = 32 << 10;

    private final RequestWindow window;
    private final Members members;
    private final MemberLinks links;
    private final long retryIntervalNs;
    private final RetryAllowance allowance;
    private final WideWindow wide;
    private final AppendRequest request = new AppendRequest();
    private long sessionId;
    private long sessionBase;
    private boolean isHeld;
    private boolean isPaused;
    private long nextToSend = 1;
    /** The greatest id of a request that was sent in this session. */
    private long sentThrough;
    /** The id of the last request whose condition has a position; 0 if there was none. */
    private long lastWithPosition;
    private long progressNs;
    /** The link's {@link MemberLinks#maxWholeLength} when sending last began at the oldest request. */
    private int wholeLength;
    /** All requests up to this one have their answer. Effectively infinite if no answers are awaited. */
    private long answeredThrough = Long.MAX_VALUE - 1;
    private int maxUnanswered = Integer.MAX_VALUE;

    /**
     * No frame is sent while this many bytes are in flight. A named log drops requests when it is overloaded, so the
     * limit shrinks on each loss and grows with each acknowledgement, like TCP's window. The main log has no limit.
     */
    private long byteLimit = Integer.MAX_VALUE;

    RequestSender(
        final RequestWindow window, final Members members, final MemberLinks links, final long retryIntervalNs)
    {
        this.window = window;
        this.members = members;
        this.links = links;
        this.retryIntervalNs = retryIntervalNs;
        allowance = new RetryAllowance(retryIntervalNs);
        wide = new WideWindow(members);
    }

    /** Starts a new session, in which the waiting requests are sent from the oldest. */
    void begin(final long newSessionId, final long nowNs)
    {
        sessionId = newSessionId;
        sessionBase = window.firstRequestId() - 1;
        sentThrough = sessionBase;
        nextToSend = window.firstRequestId();
        progressNs = nowNs;
    }

    void end()
    {
        sessionId = 0;
        isHeld = false;
        allowance.onResend();
        wide.onSessionEnded();
    }

    /** Never exceeds the number of requests that the members remember in any case. */
    void keepNarrow()
    {
        wide.forbid();
    }

    /** Sends nothing until {@link #resume}, or the next session. */
    void hold()
    {
        isHeld = true;
    }

    void resume()
    {
        isHeld = false;
    }

    /** While it is paused, the sender only repeats requests. */
    void pause(final boolean isPausedNow)
    {
        isPaused = isPausedNow;
    }

    boolean isHeld()
    {
        return isHeld;
    }

    /** 0 if there is no session. */
    long sessionId()
    {
        return sessionId;
    }

    long requestId(final long numberInSession)
    {
        return numberInSession + sessionBase;
    }

    /** Converts a request id to the request's number within the session, which is at least 1. */
    long numberOf(final long requestId)
    {
        return Math.max(1, requestId - sessionBase);
    }

    /** The request number up to which all requests have their outcome, and their answer if it is wanted. */
    long ackedThrough()
    {
        return Math.max(0, Math.min(window.firstRequestId() - 1, answeredThrough) - sessionBase);
    }

    void answeredThrough(final long requestId, final int newMaxUnanswered)
    {
        answeredThrough = requestId;
        maxUnanswered = newMaxUnanswered;
    }

    /** Called before a request is added whose condition has a position. */
    void onPosition(final long requestId)
    {
        lastWithPosition = requestId;
    }

    /** Whether the leader understands all waiting requests that have a subject or a condition. */
    boolean takesTagged()
    {
        return members.takesSubjects() &&
            (members.checksPositions() || lastWithPosition < window.firstRequestId());
    }

    boolean wasSent(final long requestId)
    {
        return requestId <= sentThrough;
    }

    long sentThrough()
    {
        return sentThrough;
    }

    /** Whether a request was sent in this session, and has no outcome yet. */
    boolean isInFlight(final long requestId)
    {
        return requestId >= window.firstRequestId() && wasSent(requestId);
    }

    /** Called when the session has ended, and none of the waiting requests is in the log. */
    void forgetSent()
    {
        sentThrough = window.firstRequestId() - 1;
    }

    boolean hasSentAnything()
    {
        return sentThrough > sessionBase;
    }

    /** Called when the oldest request, of this length, was acknowledged and removed. */
    void onAcknowledged(final int length, final long nowNs)
    {
        byteLimit = Math.min(Integer.MAX_VALUE, byteLimit + 1 + length / 4);
        allowance.onAcknowledged(window.firstRequestId() - 1, nowNs);
        nextToSend = Math.max(nextToSend, window.firstRequestId());
        progressNs = nowNs;
    }

    /** Called when the oldest request was removed before this session sent anything. The next request gets number 1. */
    void skipRemoved()
    {
        nextToSend = window.firstRequestId();
        sessionBase = nextToSend - 1;
        sentThrough = sessionBase;
    }

    void rewind(final long requestId, final long nowNs)
    {
        allowance.onResend();
        wide.onRewind(sentThrough);
        nextToSend = requestId;
        progressNs = nowNs;
    }

    /**
     * Rewinds to the oldest request if nothing was acknowledged within the retry interval plus the extra time that
     * {@link RetryAllowance} grants.
     */
    void retry(final long nowNs)
    {
        if (allowance.awaitsDelivery() && links.isDelivered(members.leader()))
        {
            allowance.onDelivered(nowNs);
        }
        if (nextToSend > window.firstRequestId() && nowNs - progressNs >= retryIntervalNs)
        {
            // A leader with a full journal has dropped the requests, so they are not in flight.
            final int bytes = members.isJournalFull() ? 0 : bytesInFlight();
            final boolean isStreamLost = links.maxWholeLength(members.leader()) < wholeLength;
            if (isStreamLost || nowNs - progressNs - retryIntervalNs >= allowance.allowanceNs(bytes))
            {
                allowance.onTimeout(isStreamLost ? 0 : bytes);
                limitTo(0);
                rewind(window.firstRequestId(), nowNs);
            }
        }
    }

    private void limitTo(final int bytes)
    {
        if (links.isNamedLog())
        {
            byteLimit = Math.max(MIN_BYTE_LIMIT, bytes);
        }
    }

    private int bytesInFlight()
    {
        return window.batchLength(window.firstRequestId(), (int)(nextToSend - window.firstRequestId()));
    }

    /** Called when the leader reports which request it expects next. Rewinds to it if later requests were sent. */
    void onExpected(final long numberInSession, final long nowNs)
    {
        final long expected = Math.max(requestId(numberInSession), window.firstRequestId());
        if (nextToSend > expected)
        {
            limitTo(bytesInFlight() / 2);
            rewind(expected, nowNs);
        }
    }

    /** Whether to send without waiting for more: the window has only one request, or unsent ones fill a frame. */
    private boolean isWorthSending()
    {
        return window.size() == 1 || members.leader() != Members.NOBODY && nextToSend < window.nextRequestId() &&
            window.hasBytes(nextToSend, links.maxBatchLength(members.leader()));
    }

    /** Sends as many requests as the leader's limits allow. Stops at a request longer than {@code maxCommandLength}. */
    int send(final int maxCommandLength, final long nowNs)
    {
        int sent = 0;
        while (sendNext(maxCommandLength, nowNs))
        {
            sent++;
        }
        return sent;
    }

    /** Sends full frames, or the window's only request. Other requests wait for a full frame or for {@link #send}. */
    void sendReady(final int maxCommandLength, final long nowNs)
    {
        boolean isMore = isWorthSending();
        while (isMore)
        {
            isMore = sendNext(maxCommandLength, nowNs) && isWorthSending();
        }
    }

    /** Sends one frame with as many requests as fit. False if none may be sent now. */
    private boolean sendNext(final int maxCommandLength, final long nowNs)
    {
        if (members.leader() == Members.NOBODY || sessionId == 0 || isHeld)
        {
            return false;
        }
        if (isPaused && nextToSend > sentThrough)
        {
            return false;
        }
        // Members retain sequences and answers only for a limited number of requests.
        final long oldest = Math.min(window.firstRequestId(), answeredThrough + 1);
        final long narrowLimit = oldest + Math.min(members.maxInFlight(), maxUnanswered);
        final boolean isWide = nextToSend >= narrowLimit;
        final long limit =
            Math.min(window.nextRequestId(), isWide ? wide.limit(oldest, nextToSend, bytesInFlight()) : narrowLimit);
        if (nextToSend >= limit || window.length(nextToSend) > maxCommandLength)
        {
            return false;
        }
        if (byteLimit < Integer.MAX_VALUE && nextToSend > window.firstRequestId() && bytesInFlight() >= byteLimit)
        {
            return false;
        }
        final long nextAtomic = window.nextAtomic(nextToSend);
        final int size = nextAtomic == nextToSend ? window.atomicSize(nextToSend) : window.batchSize(
            nextToSend, Math.min(limit, nextAtomic), maxCommandLength, maxBatchLength());
        final int flags = (nextAtomic == nextToSend ? AppendRequest.ATOMIC : AppendRequest.PLAIN) |
            (window.isTagged(nextToSend) ? AppendRequest.TAGGED : AppendRequest.PLAIN);
        request.begin(sessionId, nextToSend - sessionBase, flags).wideAfter(isWide ? oldest - sessionBase : 0).commands(
            window.buffer(), window.offset(nextToSend) - RequestWindow.HEAD_LENGTH,
            window.batchLength(nextToSend, size), size);
        final boolean isSent =
            maySend(oldest, limit, maxCommandLength) && links.outbox(members.leader()).sendAppend(request);
        request.clear();
        if (!isSent)
        {
            return false;
        }
        if (nextToSend == window.firstRequestId())
        {
            progressNs = nowNs;
            wholeLength = links.maxWholeLength(members.leader());
        }
        nextToSend += size;
        if (nextToSend - 1 > sentThrough)
        {
            allowance.onSent(nextToSend - 1, bytesInFlight(), nowNs);
        }
        sentThrough = Math.max(sentThrough, nextToSend - 1);
        return true;
    }

    /** Whether the leader takes {@link #request} now. Other requests must end before {@code limit}. */
    private boolean maySend(final long oldest, final long limit, final int maxCommandLength)
    {
        final boolean isWide = request.oldestRequestId() != 0;
        if (request.isTagged() && !takesTagged())
        {
            return false;
        }
        if (request.isAtomic())
        {
            // One that exceeds the limit is sent when nothing else is in flight. Members may then forget the sequences
            // of its first requests, but the client derives them from the sequence of its last request.
            final long alone = request.isTagged() ? window.firstRequestId() : oldest;
            return !isWide && (nextToSend + request.count() <= limit || nextToSend == alone) &&
                window.weight(nextToSend) <= maxCommandLength;
        }
        // A long request waits until it can be sent with the shorter head of the narrow window.
        return !isWide || request.length() <= links.maxCommandLength() - RequestEncoder.MAX_EXTRA_HEAD_LENGTH;
    }

    private int maxBatchLength()
    {
        final int extra = window.isTagged(nextToSend) ? RequestEncoder.MAX_EXTRA_HEAD_LENGTH : 0;
        return links.maxBatchLength(members.leader()) - extra;
    }
}
