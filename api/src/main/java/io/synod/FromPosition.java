// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/**
 * A subscription that first validates a {@link LogPosition}. A position may contain the timestamp of the command before
 * it (the <i>anchor</i>). In that case the subscription rereads the anchor, and checks that its timestamp is still the
 * same. The same underlying subscription then delivers the commands, so no restore can happen between the check and the
 * delivery. Until a command arrives, this class also checks that the position is not beyond the end of the log.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class FromPosition extends DelegatingSubscription
{
    /** How often a blocking poll checks if the lookup of the log's end is done. The lookup cannot wake the poll. */
    private static final Duration END_CHECK_INTERVAL = Duration.ofMillis(20);

    private final OrderedLog log;
    private final LogPosition position;
    private final CommandHandler handler;
    /** Null unless the end of the log is being looked up. */
    private volatile CompletableFuture<Long> end;
    private boolean needsAnchor;
    private boolean isEndChecked;
    private SynodException failure;
    private int anchorsRead;

    /** Opens the subscription, and does not block. */
    public FromPosition(final OrderedLog log, final LogPosition position, final CommandHandler handler)
    {
        this.log = log;
        this.position = Objects.requireNonNull(position, "position must not be null");
        this.handler = Objects.requireNonNull(handler, "handler must not be null");
        if (position.logId() != LogPosition.UNKNOWN_LOG && position.logId() != log.logId())
        {
            failure = PositionException.ofOtherLog(position);
        }
        else if (position.nextSequence() > 1 && position.filterId() != LogPosition.NO_FILTER &&
            position.filterId() != LogPosition.filterIdOf(log))
        {
            // Not a PositionException, whose handler would resume at the beginning, and so repeat commands.
            failure = new SynodException(Reason.INVALID_POSITION, "the stored position, sequence " +
                position.nextSequence() + ", was reached with another filter, so it may have passed commands that " +
                "this reader wants. Read them from an earlier start. To continue without them, resume once from " +
                "position.withoutFilter()");
        }
        isEndChecked = position.nextSequence() == 1;
        needsAnchor = !isEndChecked && position.timeNs() != LogPosition.UNKNOWN_TIME;
        commands = log.subscribe(Start.sequence(position.nextSequence() - (needsAnchor ? 1 : 0)), this::onCommand);
    }

    @Override
    public long beginWait(final long nowNs)
    {
        return commands.beginWait(nowNs);
    }

    @Override
    public void endWait()
    {
        commands.endWait();
    }

    /** The failure of a position, for a reader that has found a command with this time before it by other means. */
    public static PositionException afterOtherCommand(final LogPosition position, final long timeNs)
    {
        return PositionException.afterOtherCommand(position, timeNs);
    }

    @Override
    public boolean isChecked()
    {
        return isEndChecked && !needsAnchor && failure == null;
    }

    private void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (!isEndChecked)
        {
            onEndChecked();
        }
        if (!needsAnchor)
        {
            handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
        }
        else if (sequence == position.nextSequence() - 1 && timeNs == position.timeNs())
        {
            needsAnchor = false;
            anchorsRead++;
        }
        else
        {
            failure = PositionException.afterOtherCommand(position, timeNs);
            throw failure;
        }
    }

    @Override
    public int poll(final int limit)
    {
        if (isChecked())
        {
            return commands.poll(limit);
        }
        refuseIfInvalid();
        try
        {
            final int before = anchorsRead;
            final int delivered = commands.poll(limit) - (anchorsRead - before);
            checkEnd();
            return delivered == 0 && anchorsRead != before ? commands.poll(limit) : delivered;
        }
        catch (final LogTruncatedException ex)
        {
            skipAnchor(ex);
            return poll(limit);
        }
    }

    @Override
    public int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        Duration left = timeout;
        while (!isChecked())
        {
            refuseIfInvalid();
            try
            {
                final int before = anchorsRead;
                final Duration wait = left.compareTo(END_CHECK_INTERVAL) < 0 ? left : END_CHECK_INTERVAL;
                final int delivered = commands.poll(limit, wait) - (anchorsRead - before);
                checkEnd();
                if (delivered > 0 || (isChecked() ? returnsOnSkip : left.isNegative() || left.isZero()))
                {
                    return delivered;
                }
            }
            catch (final LogTruncatedException ex)
            {
                skipAnchor(ex);
            }
            left = timeout.isNegative() ? timeout : timeout.minusNanos(System.nanoTime() - startNs);
        }
        return commands.poll(limit, left);
    }

    private void refuseIfInvalid()
    {
        if (failure != null && !isClosed())
        {
            throw failure;
        }
    }

    /**
     * If retention has deleted the anchor, subscribes again just after it. If retention has deleted later commands too,
     * the next poll fails. Such a truncation also proves that the position is not beyond the end of the log.
     */
    private void skipAnchor(final LogTruncatedException truncation)
    {
        onEndChecked();
        if (!needsAnchor)
        {
            throw truncation;
        }
        switchTo(log.subscribe(Start.sequence(position.nextSequence()), this::onCommand));
        needsAnchor = false;
    }

    private void checkEnd()
    {
        if (needsAnchor && commands.nextSequence() >= position.nextSequence())
        {
            // The log is a wrapper that hides the anchor, so the position cannot be checked.
            failure = PositionException.afterOtherCommand(position, position.timeNs());
            throw failure;
        }
        if (isEndChecked || isClosed())
        {
            return;
        }
        final CompletableFuture<Long> lookup = end == null ? log.endSequence() : end;
        end = lookup.isDone() ? null : lookup;
        if (end == null)
        {
            onEnd(lookup);
        }
    }

    private void onEnd(final CompletableFuture<Long> lookup)
    {
        try
        {
            final long endSequence = lookup.join();
            if (endSequence < position.nextSequence())
            {
                failure = PositionException.beyondEnd(position, endSequence);
                throw failure;
            }
            isEndChecked = true;
        }
        catch (final CompletionException ex)
        {
            final Reason reason = Causes.reasonOf(ex);
            // An application's wrapper of a log may not report the end. The other checks still apply.
            isEndChecked = reason == Reason.UNSUPPORTED;
            if (!isEndChecked && !reason.isTransient())
            {
                throw new SynodException(reason, ex.getCause().getMessage(), ex.getCause());
            }
        }
    }

    private void onEndChecked()
    {
        isEndChecked = true;
        cancelLookup();
    }

    private void cancelLookup()
    {
        final CompletableFuture<Long> lookup = end;
        if (lookup != null)
        {
            lookup.completeExceptionally(new SynodException(Reason.CLOSED, "the subscription was closed"));
        }
    }

    @Override
    public long nextSequence()
    {
        return needsAnchor ? position.nextSequence() : commands.nextSequence();
    }

    @Override
    public void advance(final ReadMark mark)
    {
        mark.startAt(position);
        commands.advance(mark);
    }

    @Override
    public void close()
    {
        super.close();
        cancelLookup();
    }
}
