// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;

import io.synod.ErrorReports;
import io.synod.LogTruncatedException;
import io.synod.ReadMark;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.handle.Handle;
import io.synod.handle.WaitingSubscription;
import io.synod.protocol.Proposal;
import io.synod.session.SavedPositions;

/**
 * A subscription whose position is stored in the cluster. Its {@link PositionTask} looks the position up and saves it.
 * This class reads from there with a plain subscription. Any thread may close it.
 */
public final class NamedSubscription extends WaitingSubscription
{
    /** How often a blocking poll checks a reader that cannot wake it. */
    private static final long WRAPPED_WAIT_NS = 5_000_000L;

    private final PositionTask task;
    private final ClientLoop loop;
    private final String name;
    private final long fromSequence;
    private final LongFunction<Subscription> reader;
    /** Opens a subscription that reads from any member; null if {@link #reader} already does that. */
    private final LongFunction<Subscription> peersReader;
    private final Consumer<Handle> onClose;
    /** Null until the position is known. */
    private volatile Subscription commands;
    private boolean hasDeliveredNothing;
    /** Whether a poll has read at the position, which shows that it need not move to the oldest command. */
    private volatile boolean hasRead;
    private volatile boolean allowsOldest;
    private boolean isReadingFromPeers;

    /**
     * Begins to look the position up.
     *
     * @param fromSequence the lowest sequence to start at.
     * @param reader       opens a plain subscription at a sequence.
     * @param callbacks    opens the reader for an application that polls rarely, so that its next poll has commands.
     * @param onClose      called when this subscription has closed.
     */
    public NamedSubscription(
        final LogEndpoint log,
        final String name,
        final long fromSequence,
        final long filterId,
        final LongFunction<Subscription> reader,
        final LongFunction<Subscription> peersReader,
        final Executor callbacks,
        final Consumer<Handle> onClose)
    {
        this.name = name;
        this.fromSequence = fromSequence;
        this.reader = reader;
        this.peersReader = peersReader;
        this.onClose = onClose;
        loop = log.loop();
        task = new PositionTask(log, name, fromSequence, filterId, () -> onNeglect(callbacks));
        task.signal();
    }

    /** Lets a subscription at position 1 start at the oldest retained command. Call this before the first poll. */
    public void allowOldest()
    {
        allowsOldest = true;
    }

    @Override
    public int poll(final int limit)
    {
        if (!use.tryUse())
        {
            return 0;
        }
        try
        {
            loop.host().poll();
            task.refuseIfFailed();
            explainRefusal();
            final boolean isOpening = commands == null;
            if (isOpening)
            {
                // Delay reading until the next poll, so that the caller can check nextSequence() first.
                open();
            }
            final int delivered = isOpening ? 0 : read(limit);
            if (delivered == 0 && task.wasReplaced)
            {
                throw RemoteSubscription.replaced();
            }
            return delivered;
        }
        finally
        {
            publishPosition();
            endUse();
        }
    }

    private void publishPosition()
    {
        final long next = nextSequence();
        if (next > task.wanted.getPlain())
        {
            task.wanted.setRelease(next);
            if (task.saved == PositionTask.FIRST)
            {
                task.signal();
            }
        }
    }

    private void onNeglect(final Executor callbacks)
    {
        if (commands == null)
        {
            callbacks.execute(this::openBetweenPolls);
        }
    }

    private void openBetweenPolls()
    {
        if (!use.tryVisit())
        {
            return;
        }
        try
        {
            if (commands == null && task.refusal == 0)
            {
                open();
            }
        }
        catch (final RuntimeException ex)
        {
            // The application's next poll hits the same failure, and reports it.
        }
        finally
        {
            use.endVisit();
        }
    }

    @Override
    public void await(final long maxNs)
    {
        final long waitNs = Math.min(maxNs, task.beginWait());
        if (task.refusal == 0 && !task.wasReplaced)
        {
            if (commands instanceof WaitingSubscription waiting)
            {
                waiting.await(waitNs);
            }
            else if (commands != null || task.saved == 0)
            {
                loop.host().park(commands == null ? waitNs : Math.min(waitNs, WRAPPED_WAIT_NS));
            }
        }
        task.endWait();
    }

    /** This refusal is final. */
    private void checkReader()
    {
        if (task.refusal == Proposal.OTHER_READER)
        {
            throw new SynodException(Reason.REJECTED, "a newer reader has taken the named subscription '" + name +
                "'. If that reader replaces this one, stop this one. Otherwise give this reader its own name, and " +
                "start it at " + nextSequence() + "; or share the work in a consumer group");
        }
    }

    private void checkName()
    {
        checkReader();
        if (task.refusal == Proposal.NOT_OWNER)
        {
            throw refused(Reason.NOT_PERMITTED, "named subscription '" + name + "' belongs to another client. Use " +
                "another name, or have an administrator run 'synod subscriptions assign " + name + " CLIENT'");
        }
        if (task.refusal == Proposal.OTHER_FILTER)
        {
            throw refused(Reason.INVALID_POSITION, "named subscription '" + name + "' has read the log with another " +
                "filter, so its position may have passed commands that this reader needs. Use the same filter or " +
                "another name, or run 'synod subscriptions remove " + name + "' to start again");
        }
    }

    private void explainRefusal()
    {
        checkName();
        if (task.refusal == Proposal.SUBSCRIPTION_LIMIT)
        {
            throw refused(Reason.LIMIT_REACHED, "the log has reached its limit of " + SavedPositions.MAX_NAMES +
                " named subscriptions, so '" + name +
                "' cannot be added: remove an unused one with 'synod subscriptions remove NAME'");
        }
    }

    /** Returns the exception for a refusal, and makes the next poll ask the leader again. */
    private SynodException refused(final Reason reason, final String message)
    {
        task.refusal = 0;
        task.signal();
        return new SynodException(reason, message);
    }

    private void open()
    {
        final long saved = task.saved;
        if (saved != 0)
        {
            hasDeliveredNothing = saved == PositionTask.FIRST;
            commands = reader.apply(saved);
        }
    }

    private int read(final int limit)
    {
        try
        {
            // A filter also advances the position without a delivery.
            final long before = commands.nextSequence();
            final int delivered = commands.poll(limit);
            if (!hasRead)
            {
                hasRead = true;
            }
            hasDeliveredNothing &= delivered == 0 && commands.nextSequence() == before;
            return delivered;
        }
        catch (final LogTruncatedException ex)
        {
            hasDeliveredNothing &= allowsOldest;
            if (!hasDeliveredNothing && (peersReader == null || isReadingFromPeers))
            {
                throw ex;
            }
            final long next = commands.nextSequence();
            commands.close();
            // A subscription that has handled nothing yet starts at the first retained command. One that has made
            // progress switches from the local member to its peers. They may still have the command if the local member
            // was restored from a snapshot.
            commands = hasDeliveredNothing ? reader.apply(ex.firstSequence()) : peersReader.apply(next);
            isReadingFromPeers = !hasDeliveredNothing;
            if (hasDeliveredNothing)
            {
                new ErrorReports(System.Logger.Level.ALL).onStartTruncated("the subscription '" + name + "'", ex);
            }
            return 0;
        }
    }

    @Override
    public boolean savePosition(final Duration timeout) throws InterruptedException
    {
        final boolean isInHandler = use.isMine();
        if (!isInHandler && !use.tryUse())
        {
            return false;
        }
        try
        {
            return commands != null && saveNow(TimeUnit.NANOSECONDS.convert(timeout));
        }
        finally
        {
            if (!isInHandler)
            {
                endUse();
            }
        }
    }

    private boolean saveNow(final long timeoutNs) throws InterruptedException
    {
        final long startNs = loop.nanoTime();
        final long wanted = commands.nextSequence();
        publishPosition();
        task.urgent = wanted;
        task.signal();
        try
        {
            for (long waitNs = task.beginWait(); task.saved < wanted; waitNs = task.beginWait())
            {
                final long leftNs = timeoutNs - (loop.nanoTime() - startNs);
                if (leftNs <= 0)
                {
                    return false;
                }
                if (Thread.interrupted())
                {
                    throw new InterruptedException("interrupted while saving the position of '" + name + "'");
                }
                task.refuseIfFailed();
                checkName();
                loop.host().park(Math.min(waitNs, leftNs));
            }
            return true;
        }
        finally
        {
            task.endWait();
        }
    }

    @Override
    public Optional<SynodException> stall()
    {
        final Subscription open = commands;
        return open == null ? task.stall() : open.stall();
    }

    @Override
    public boolean isServed()
    {
        return hasRead && commands.isServed();
    }

    @Override
    public long nextSequence()
    {
        final Subscription open = commands;
        return open == null ? fromSequence : open.nextSequence();
    }

    @Override
    public void advance(final ReadMark mark)
    {
        if (commands != null)
        {
            commands.advance(mark);
        }
    }

    @Override
    public void close()
    {
        super.close();
        if (use.isMine() && commands != null)
        {
            // Closed by the handler: stop delivering the commands of this poll.
            commands.close();
        }
    }

    @Override
    protected void releaseResources()
    {
        Closing.closeAll(task::close, commands, () -> onClose.accept(this));
    }
}
