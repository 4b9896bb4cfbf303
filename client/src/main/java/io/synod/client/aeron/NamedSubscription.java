// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.ErrorReports;
import io.synod.LogTruncatedException;
import io.synod.ReadMark;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.ClientCore;
import io.synod.client.ClientTimes;
import io.synod.client.PositionSaver;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.handle.Handle;
import io.synod.handle.WaitingSubscription;
import io.synod.protocol.Proposal;
import io.synod.session.NameReader;
import io.synod.session.SavedPositions;

/**
 * A subscription whose position is stored in the cluster. It asks the leader for the position, reads from there with a
 * plain subscription, and saves the position about once a second. Any thread may close it.
 */
public final class NamedSubscription extends WaitingSubscription
{
    private static final long SAVE_INTERVAL_NS = 1_000_000_000L;
    /** How often the connection is polled while no request is pending. */
    private static final long WORK_INTERVAL_NS = 5_000_000L;
    /** A blocking poll wakes up this often, to keep the connection alive and to save the position. */
    private static final long WAIT_SLICE_NS = 200_000_000L;
    /** The saved position of a subscription that has not handled any command yet. */
    private static final long FIRST = 1;

    private final ClientConnection connection;
    private final ClientCore core;
    private final PositionSaver position;
    private final ClientTimes times;
    private final String name;
    private final long fromSequence;
    private final LongFunction<Subscription> reader;
    /** Opens a subscription that reads from any member; null if {@link #reader} already does that. */
    private final LongFunction<Subscription> peersReader;
    private final Consumer<Handle> onClose;
    /** The fault that has stopped the node of this subscription; null while the node runs. */
    private final Supplier<Throwable> fault;
    /** Null until the position is known. */
    private volatile Subscription commands;
    private boolean hasDeliveredNothing;
    /** Whether a poll has read at the position, which shows that it need not move to the oldest command. */
    private volatile boolean hasRead;
    private volatile boolean allowsOldest;
    private boolean isReadingFromPeers;
    private long savedNs;
    private long workedNs;
    /** Since when a position has been waiting to be saved, while the connection was polled without a pause. */
    private long unsavedSinceNs = System.nanoTime();

    /**
     * {@code fromSequence} is the lowest sequence to start at, and {@code reader} opens a plain subscription at a
     * sequence. {@code onClose} is called when this subscription has closed.
     */
    public NamedSubscription(
        final ClientConnection connection,
        final ClientTimes times,
        final String name,
        final long fromSequence,
        final long filterId,
        final LongFunction<Subscription> reader,
        final LongFunction<Subscription> peersReader,
        final Consumer<Handle> onClose,
        final Supplier<Throwable> fault)
    {
        this.connection = connection;
        this.times = times;
        this.name = name;
        this.fromSequence = fromSequence;
        this.reader = reader;
        this.peersReader = peersReader;
        this.onClose = onClose;
        this.fault = fault;
        core = ClientCore.withoutCommands(connection.links(), times, connection.seed());
        position = new PositionSaver(core, new NameReader(filterId, new SecureRandom().nextLong() | 1, true));
        connection.receiveWith(core, null);
        position.save(name, fromSequence);
        connection.pollInBackgroundWith(use, this::pollInBackground);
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
            connection.refuseIfFailed();
            final long nowNs = System.nanoTime();
            connection.markPolledUntil(nowNs);
            checkReader();
            if (position.isWaiting() || nowNs - workedNs >= WORK_INTERVAL_NS)
            {
                work(nowNs);
                explainRefusal();
            }
            final boolean isOpening = commands == null;
            if (isOpening)
            {
                // Delay reading until the next poll, so that the caller can check nextSequence() first.
                open();
            }
            final int delivered = isOpening ? 0 : read(limit);
            if (delivered == 0 && core.members().wasReplaced())
            {
                throw RemoteSubscription.replaced();
            }
            if (!isOpening && !position.isWaiting() && isSaveDue(nowNs))
            {
                save(nowNs);
            }
            return delivered;
        }
        finally
        {
            endUse();
        }
    }

    /** Looks up and saves the position between polls. A refusal is left for the next poll to report. */
    private int pollInBackground()
    {
        if (connection.hasFailed())
        {
            return 0;
        }
        final long nowNs = System.nanoTime();
        final int workCount = work(nowNs);
        if (position.refusal() == 0 && commands == null)
        {
            open();
        }
        else if (position.refusal() == 0 && !position.isWaiting() && isSaveDue(nowNs))
        {
            save(nowNs);
        }
        return workCount;
    }

    @Override
    public void await(final long maxNs)
    {
        if (commands instanceof WaitingSubscription waiting)
        {
            final long waitNs = Math.min(maxNs, WAIT_SLICE_NS);
            connection.markPolledUntil(System.nanoTime() + waitNs);
            waiting.await(waitNs);
        }
        else
        {
            LockSupport.parkNanos(this, Math.min(maxNs, WORK_INTERVAL_NS));
        }
    }

    private int work(final long nowNs)
    {
        TransportStoppedException.throwIfFaulted(fault.get());
        final boolean wasPaused = nowNs - workedNs > times.retryIntervalNs();
        workedNs = nowNs;
        core.onTime(nowNs);
        final int workCount = connection.work() + connection.pollReplies() + core.work();
        if (wasPaused || !position.isWaiting())
        {
            unsavedSinceNs = nowNs;
        }
        if (connection.waits().isDue(nowNs))
        {
            final long obstacle = position.isWaiting() ? core.members().obstacle() : 0;
            connection.waits().update(nowNs, "a named subscription", obstacle, core.members());
        }
        return workCount;
    }

    /** This refusal is final. */
    private void checkReader()
    {
        if (position.refusal() == Proposal.OTHER_READER)
        {
            throw new SynodException(Reason.REJECTED, "a newer reader has taken the named subscription '" + name +
                "'. If that reader replaces this one, stop this one. Otherwise give this reader its own name, and " +
                "start it at " + nextSequence() + "; or share the work in a consumer group");
        }
    }

    private void checkName()
    {
        checkReader();
        if (position.refusal() == Proposal.NOT_OWNER)
        {
            throw refused(Reason.NOT_PERMITTED, "named subscription '" + name + "' belongs to another client. Use " +
                "another name, or have an administrator run 'synod subscriptions assign " + name + " CLIENT'");
        }
        if (position.refusal() == Proposal.OTHER_FILTER)
        {
            throw refused(Reason.INVALID_POSITION, "named subscription '" + name + "' has read the log with another " +
                "filter, so its position may have passed commands that this reader needs. Use the same filter or " +
                "another name, or run 'synod subscriptions remove " + name + "' to start again");
        }
    }

    private void explainRefusal()
    {
        checkName();
        if (position.refusal() == Proposal.SUBSCRIPTION_LIMIT)
        {
            throw refused(Reason.LIMIT_REACHED, "the log has reached its limit of " + SavedPositions.MAX_NAMES +
                " named subscriptions, so '" + name +
                "' cannot be added: remove an unused one with 'synod subscriptions remove NAME'");
        }
    }

    /** Returns the exception for a refusal, and makes the next poll ask the leader again. */
    private SynodException refused(final Reason reason, final String message)
    {
        position.save(name, nextSequence());
        return new SynodException(reason, message);
    }

    private void open()
    {
        if (position.savedSequence() != 0)
        {
            hasDeliveredNothing = position.savedSequence() == FIRST;
            commands = reader.apply(position.savedSequence());
        }
        else if (!position.isWaiting())
        {
            // The name was removed concurrently, or another client took the last free slot for a name.
            position.save(name, fromSequence);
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

    /**
     * Whether to save the position. The first position after {@link #FIRST} is saved at once, because members do not
     * retain the log for a subscription that is still saved at {@link #FIRST}.
     */
    private boolean isSaveDue(final long nowNs)
    {
        return commands.nextSequence() > position.savedSequence() &&
            (position.savedSequence() == FIRST || nowNs - savedNs >= SAVE_INTERVAL_NS);
    }

    private void save(final long nowNs)
    {
        savedNs = nowNs;
        position.save(name, commands.nextSequence());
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
        final long startNs = System.nanoTime();
        final long wanted = commands.nextSequence();
        final IdleStrategy idle = new BackoffIdleStrategy();
        save(startNs);
        while (position.savedSequence() < wanted)
        {
            if (System.nanoTime() - startNs >= timeoutNs)
            {
                return false;
            }
            if (Thread.interrupted())
            {
                throw new InterruptedException("interrupted while saving the position of '" + name + "'");
            }
            idle.idle(work(System.nanoTime()));
            connection.refuseIfFailed();
            checkName();
        }
        return true;
    }

    @Override
    public Optional<SynodException> stall()
    {
        final Subscription open = commands;
        return open == null ? connection.waits().stall() : open.stall();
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
        Closing.closeAll(() -> connection.disconnect(core.members(), this::saveAtClose),
            commands, connection, () -> onClose.accept(this));
    }

    /** Saves the position, with a short timeout. If no leader responds, the previously saved position remains. */
    private void saveAtClose()
    {
        final long nowNs = System.nanoTime();
        // Count the time already spent without a leader. Otherwise each of many subscriptions would wait in turn.
        final boolean isStuck = core.members().obstacle() != 0 && nowNs - workedNs <= times.retryIntervalNs();
        final long startNs = isStuck ? unsavedSinceNs : nowNs;
        final IdleStrategy idle = new BackoffIdleStrategy();
        if (commands != null && commands.nextSequence() > position.savedSequence())
        {
            save(nowNs);
        }
        // Wait for the first position too, or the next reader of a new name would apply its own start.
        while (position.isWaiting() && fault.get() == null && !connection.hasFailed() &&
            System.nanoTime() - startNs < 2 * times.retryIntervalNs())
        {
            core.onTime(System.nanoTime());
            idle.idle(connection.workWhileClosing() + connection.pollReplies() + core.work());
        }
    }
}
