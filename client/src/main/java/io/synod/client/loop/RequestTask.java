// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Appender;
import io.synod.client.ClientCore;
import io.synod.client.Members;
import io.synod.handle.UseLock;
import io.synod.support.QueueMemory;

/**
 * The loop's side of a {@link RemoteAppender}. It moves requests from one ring into its core, and their outcomes into
 * another. Requests stay in their ring while the core is full or has no session.
 */
final class RequestTask extends HandleTask
{
    // The types of requests. A query starts with its least sequence. A command starts with the number of unknown
    // outcomes that the application had seen when it offered the command.
    static final int COMMAND = 0;
    static final int TAGGED = 1;
    static final int QUERY = 2;
    static final int BYTES_OFFSET = Long.BYTES;

    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final RecordRing requests = new RecordRing();
    final OutcomeRing outcomes = new OutcomeRing();
    /** No request is accepted or sent while the application has this many bytes of outcomes to poll. */
    final long maxOutcomeBytes = Math.min(8 << 20, QueueMemory.bytes());

    // The state as of the last visit, for any thread.
    volatile long obstacle = Appender.NOT_CONNECTED;
    volatile int leader = Members.NOBODY;
    volatile int maxCommandLength;
    volatile boolean hasSession;
    volatile boolean wasReplaced;
    /** Whether requests are in flight, so that the next visit is near. */
    volatile boolean isSending;
    /** Whether requests are held back until the application has polled. */
    volatile boolean isPaused;

    private final RemoteClient.Opener opener;
    private final RemoteAppender.Kind kind;
    private final UseLock use;
    private final UnsafeBuffer request = new UnsafeBuffer(0, 0);
    private volatile RemoteClient client;
    private long lastTaken;
    private long restingTaken;
    private long restingSinceNs;

    RequestTask(final LogEndpoint log, final RemoteAppender.Kind kind, final UseLock use)
    {
        super(log.loop(), log.route());
        opener = log.opener();
        this.kind = kind;
        this.use = use;
        maxCommandLength = Math.min(log.maxCommandLength(), loop.channels.maxCommandLength());
    }

    WaitCause waitCause()
    {
        return client == null ? WaitCause.CONNECTING : client.waitCause();
    }

    @Override
    protected void onTime(final long nowNs)
    {
        if (isClosing())
        {
            client.core().onTime(nowNs);
        }
        else
        {
            client.core().onTime(nowNs, outcomes.acks, outcomes.answers);
        }
    }

    @Override
    protected int work(final long nowNs)
    {
        if (isClosing())
        {
            return close(nowNs);
        }
        if (client == null)
        {
            connect();
            onTime(nowNs);
        }
        final boolean isFull = !outcomes.isAbandoned && outcomes.ring.waitingBytes() >= maxOutcomeBytes;
        client.core().pause(isFull, isFull);
        if (isPaused != isFull)
        {
            isPaused = isFull;
        }
        final int workCount = (requests.isEmpty() ? 0 : takeRequests()) + client.work(nowNs);
        publish(client.core());
        trim(nowNs);
        return workCount;
    }

    private void connect()
    {
        final RemoteClient opened = opener.open(this);
        if (kind == RemoteAppender.Kind.SUBMITTER)
        {
            opened.core().wantAnswers();
        }
        client = kind == RemoteAppender.Kind.QUERIER ? opened : opened.asAppender();
    }

    private int takeRequests()
    {
        client.checkSilence();
        final long before = lastTaken;
        while (requests.hasNext() && tryTake(client.core()))
        {
            requests.next();
            lastTaken++;
        }
        request.wrap(0, 0);
        requests.release();
        return (int)(lastTaken - before);
    }

    private boolean tryTake(final ClientCore core)
    {
        final long argument = requests.buffer().getLong(requests.offset());
        final int length = requests.length() - BYTES_OFFSET;
        request.wrap(requests.buffer(), requests.offset() + BYTES_OFFSET, length);
        if (requests.type() == QUERY)
        {
            return core.queries().ask(argument, request, 0, length) > 0;
        }
        final long code = argument < outcomes.added.unknown ? Appender.AFTER_GAP : offer(core, length);
        if (code > 0)
        {
            outcomes.onAccepted(lastTaken + 1, code);
            return true;
        }
        // The state has changed since the application's offer. Outcomes are reported in order, so this one waits.
        final boolean isRefused = core.inFlight() == 0 &&
            (code == Appender.AFTER_GAP || code == Appender.TOO_LONG || code == Appender.REPLACED);
        if (isRefused)
        {
            outcomes.refuse(lastTaken + 1, code);
        }
        return isRefused;
    }

    private long offer(final ClientCore core, final int length)
    {
        final boolean expectsAnswer = kind == RemoteAppender.Kind.SUBMITTER;
        if (requests.type() == TAGGED)
        {
            return core.offerTagged(request, length, 1, expectsAnswer);
        }
        return expectsAnswer ? core.submit(request, 0, length) : core.offer(request, 0, length);
    }

    /** Writes only what has changed, because the application reads these fields for each request. */
    private void publish(final ClientCore core)
    {
        final long blocked = kind == RemoteAppender.Kind.QUERIER ? core.queries().obstacle() : core.obstacle();
        if (obstacle != blocked || leader != core.members().leader() || hasSession != (core.sessionId() != 0) ||
            maxCommandLength != core.maxCommandLength() || wasReplaced != core.members().wasReplaced())
        {
            maxCommandLength = core.maxCommandLength();
            wasReplaced = core.members().wasReplaced();
            leader = core.members().leader();
            hasSession = core.sessionId() != 0;
            obstacle = blocked;
        }
        if (isSending != core.inFlight() > 0)
        {
            isSending = core.inFlight() > 0;
        }
        outcomes.ring.publish();
    }

    private void trim(final long nowNs)
    {
        outcomes.ring.trimIfIdle(nowNs);
        // The application is the producer of the requests, and may never call again.
        if (requests.isGrown() && isResting(nowNs) && use.tryVisit())
        {
            requests.trimIfIdle(nowNs);
            use.endVisit();
        }
    }

    /** Whether no request was taken for a while, so that a visit is unlikely to delay the application. */
    private boolean isResting(final long nowNs)
    {
        if (restingTaken != lastTaken)
        {
            restingTaken = lastTaken;
            restingSinceNs = nowNs;
        }
        return nowNs - restingSinceNs >= REST_NS;
    }

    private int close(final long nowNs)
    {
        if (client != null && !client.tryClose(nowNs))
        {
            return 0;
        }
        finish();
        return 1;
    }

    @Override
    protected boolean isBusy()
    {
        return isSending || obstacle != 0 || isClosing() || !requests.isEmpty() ||
            client.core().queries().waiting() > 0;
    }

    @Override
    protected void onFailure(final Throwable cause)
    {
        obstacle = Appender.NOT_CONNECTED;
        hasSession = false;
        outcomes.ring.publish();
        super.onFailure(cause);
    }
}
