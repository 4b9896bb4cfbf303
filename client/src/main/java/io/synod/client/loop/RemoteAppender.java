// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import io.synod.AckHandler;
import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.client.ClientCore;
import io.synod.client.Members;
import io.synod.client.TaggedCommands;
import io.synod.handle.CloseWait;
import io.synod.handle.Closing;
import io.synod.handle.ExclusiveHandle;
import io.synod.handle.Handle;
import io.synod.protocol.CommandList;
import io.synod.protocol.TaggedCommand;
import io.synod.support.AppendPart;
import io.synod.transport.client.RequestEncoder;

/**
 * The application's side of an appender or querier: it writes requests into one ring, and reads their outcomes from
 * another. Its {@link RequestTask} does all other work. One thread at a time may use it, and any thread may close it.
 */
public final class RemoteAppender extends ExclusiveHandle implements Appender
{
    public enum Kind
    {
        APPENDER,
        /** An appender whose handler gets each command's result once. */
        SUBMITTER,
        QUERIER
    }

    private static final int MAX_QUERIES = 1 << 12;
    /** The limit on the requests whose outcomes the application has not polled. */
    private static final int MAX_UNSEEN = 2 * RemoteClient.MAX_REQUESTS;
    /** The limit on the bytes that the loop has not taken. One request may be longer. */
    private static final int MAX_WAITING_BYTES = 4 << 20;
    /** This many bytes fill a frame, so the loop gains nothing by waiting for more. */
    private static final int BATCH_BYTES = 32 << 10;

    private final ClientLoop loop;
    private final RequestTask task;
    private final OutcomeRing outcomes;
    private final Consumer<Handle> onClose;
    /** Where the offering thread adds the subject and the condition to a command. */
    private final ExpandableArrayBuffer tagged = new ExpandableArrayBuffer(0);
    private final AtomicLong lastId = new AtomicLong();
    /** The bytes of the requests that were added since the last signal. */
    private int unsignalledBytes;
    /** Whether {@link #close} waits for commands. */
    private volatile boolean isFlushed;
    /** Null until closing has begun. */
    private volatile CloseWait closeWait;

    /** Begins to connect. {@code onClose} is called when the handle has closed. */
    public RemoteAppender(final LogEndpoint log, final Kind kind, final Consumer<Handle> onClose)
    {
        this.onClose = onClose;
        loop = log.loop();
        task = new RequestTask(log, kind, use);
        outcomes = task.outcomes;
        isFlushed = kind != Kind.QUERIER;
        task.signal();
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        return add(RequestTask.COMMAND, 0, buffer, offset, length);
    }

    @Override
    public long offer(final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        Objects.requireNonNull(subject, "subject must not be null");
        return tagAndOffer(TaggedCommand.ALWAYS, 0, subject, buffer, offset, length);
    }

    @Override
    public long offerUnlessSubjectAfter(
        final long sequence, final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        Objects.requireNonNull(subject, "subject must not be null");
        return tagAndOffer(TaggedCommand.UNLESS_SUBJECT_AFTER, sequence, subject, buffer, offset, length);
    }

    @Override
    public long offerUnlessAnyAfter(
        final long sequence, final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        return tagAndOffer(TaggedCommand.UNLESS_ANY_AFTER, sequence, subject, buffer, offset, length);
    }

    private long tagAndOffer(
        final int condition,
        final long sequence,
        final CharSequence subject,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (length > maxCommandLength())
        {
            return TOO_LONG;
        }
        tagged.putBytes(CommandList.HEAD_LENGTH, buffer, offset, length);
        AppendPart.checkSequence(sequence);
        final int listLength = TaggedCommands.tag(tagged, length, subject, condition, sequence);
        return add(RequestTask.TAGGED, 0, tagged, 0, listLength);
    }

    /** As {@link io.synod.Querier#ask}. */
    long ask(final DirectBuffer query, final int offset, final int length, final Consistency consistency)
    {
        return length > RemoteClient.maxQueryLength(loop) ?
            TOO_LONG : add(RequestTask.QUERY, consistency.leastSequence(), query, offset, length);
    }

    private long add(
        final int type, final long leastSequence, final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isInHandler = use.isMine();
        if (isInHandler ? use.isClosing() : !use.tryUse())
        {
            return isInHandler || use.isClosed() ? CLOSED : BACK_PRESSURED;
        }
        try
        {
            final long refusal = type == RequestTask.QUERY ? refusalOfQuery() : refusalOfCommand(type, buffer, length);
            return refusal != 0 ? refusal :
                put(type, type == RequestTask.QUERY ? leastSequence : outcomes.seen.unknown, buffer, offset, length);
        }
        finally
        {
            if (!isInHandler)
            {
                endUse();
            }
        }
    }

    private long refusalOfQuery()
    {
        return task.isClosing() ? CLOSED : isFull(MAX_QUERIES) ? BACK_PRESSURED : 0;
    }

    private long refusalOfCommand(final int type, final DirectBuffer buffer, final int length)
    {
        if (task.isClosing())
        {
            return CLOSED;
        }
        if (outcomes.unseenFailures() > 0)
        {
            // A new command must not pass a failure that the application has not seen.
            return BACK_PRESSURED;
        }
        if (!task.hasSession)
        {
            final long obstacle = task.obstacle;
            return obstacle == 0 ? NOT_CONNECTED : obstacle;
        }
        final long invalid =
            type == RequestTask.TAGGED ? refusalOfTagged(buffer, length) : length > maxCommandLength() ? TOO_LONG : 0;
        if (invalid != 0 || !isFull(RemoteClient.MAX_REQUESTS))
        {
            return invalid;
        }
        return task.obstacle == JOURNAL_FULL ? JOURNAL_FULL : BACK_PRESSURED;
    }

    private long refusalOfTagged(final DirectBuffer list, final int length)
    {
        if (length > loop.channels.maxCommandLength() - RequestEncoder.MAX_EXTRA_HEAD_LENGTH ||
            length - CommandList.HEAD_LENGTH > maxCommandLength())
        {
            return TOO_LONG;
        }
        final boolean wasReplaced = task.wasReplaced || loop.directory.wasReplaced();
        return wasReplaced && TaggedCommands.hasBareSequence(list, length) ? REPLACED : 0;
    }

    private boolean isFull(final int maxPending)
    {
        return pending() >= maxPending || task.requests.waitingBytes() >= MAX_WAITING_BYTES ||
            inFlight() >= MAX_UNSEEN || task.isPaused;
    }

    private long put(final int type, final long argument, final DirectBuffer buffer, final int offset, final int length)
    {
        // A record that is claimed must be completed.
        buffer.boundsCheck(offset, length);
        final int at = task.requests.claim(type, RequestTask.BYTES_OFFSET + length);
        task.requests.claimed().putLong(at, argument);
        task.requests.claimed().putBytes(at + RequestTask.BYTES_OFFSET, buffer, offset, length);
        final long id = lastId.getPlain() + 1;
        lastId.setRelease(id);
        task.requests.publish();
        unsignalledBytes += RequestTask.BYTES_OFFSET + length;
        // While commands are in flight, further ones gather until the next poll or acknowledgement.
        if (!task.isSending || unsignalledBytes >= BATCH_BYTES)
        {
            signal();
        }
        return id;
    }

    private void signal()
    {
        unsignalledBytes = 0;
        task.signal();
    }

    @Override
    public int poll(final AckHandler handler)
    {
        return poll(handler, ClientCore.NO_QUERIES);
    }

    int poll(final AckHandler handler, final AnswerHandler answerHandler)
    {
        if (!use.tryUse())
        {
            return 0;
        }
        try
        {
            TransportStoppedException.throwIfFaulted(loop.fault());
            if (unsignalledBytes > 0)
            {
                signal();
            }
            final int workCount =
                loop.host().poll() + outcomes.replay(handler, answerHandler, outcomes.ring.publishedBytes());
            if (unsignalledBytes > 0 || workCount > 0 && task.isPaused)
            {
                signal();
            }
            task.refuseIfFailed();
            return workCount;
        }
        finally
        {
            endUse();
        }
    }

    @Override
    public boolean isConnected()
    {
        return !use.isClosed() && task.hasSession && task.leader != Members.NOBODY;
    }

    @Override
    public long obstacle()
    {
        return use.isClosed() ? CLOSED : task.obstacle;
    }

    @Override
    public int inFlight()
    {
        final long seen = outcomes.seen.ended.getAcquire();
        return (int)(lastId.getAcquire() - seen);
    }

    /** The number of requests that have no outcome yet. */
    private long pending()
    {
        final long ended = outcomes.added.ended.getAcquire();
        return lastId.getAcquire() - ended;
    }

    @Override
    public int maxCommandLength()
    {
        return task.maxCommandLength;
    }

    @Override
    public int leaderMemberId()
    {
        return task.leader;
    }

    @Override
    public void beginFlush()
    {
        closeWait = new CloseWait(loop.nanoTime());
    }

    @Override
    public void abandonCommands()
    {
        isFlushed = false;
    }

    @Override
    public void abort()
    {
        abandonCommands();
        close();
    }

    @Override
    public void prepareClose()
    {
        if (use.tryUse())
        {
            if (!isFlushed || pending() == 0)
            {
                task.beginClose();
            }
            endUse();
        }
    }

    @Override
    protected void releaseResources()
    {
        Closing.closeAll(this::flush, task::close, this::freeRings, () -> onClose.accept(this));
    }

    /** The application may keep its closed appenders. */
    private void freeRings()
    {
        if (task.isFinished())
        {
            task.requests.clear();
            outcomes.ring.clear();
        }
    }

    /** Waits for the unacknowledged commands. Throws if any are left, or have failed since the last poll. */
    private void flush()
    {
        if (!isFlushed)
        {
            return;
        }
        final CloseWait wait = closeWait == null ? new CloseWait(loop.nanoTime()) : closeWait;
        outcomes.isAbandoned = true;
        task.signal();
        RuntimeException failure = null;
        try
        {
            loop.await(() -> !isAwaited(wait), Long.MAX_VALUE);
        }
        catch (final RuntimeException ex)
        {
            failure = ex;
        }
        if (isFlushed)
        {
            final String cause = failure == null ? task.waitCause().text() : failure.getMessage();
            CloseWait.report(pending(), cause, outcomes.unseenFailures(), failure);
        }
    }

    private boolean isAwaited(final CloseWait wait)
    {
        if (!isFlushed || pending() == 0)
        {
            return false;
        }
        task.refuseIfFailed();
        return wait.continues(pending(), loop.nanoTime());
    }
}
