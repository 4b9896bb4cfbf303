// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.Optional;
import java.util.function.Consumer;

import io.synod.CommandHandler;
import io.synod.LogPosition;
import io.synod.LogTruncatedException;
import io.synod.ReadMark;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.feed.EntryReader;
import io.synod.feed.LogCursor;
import io.synod.handle.WaitingSubscription;
import io.synod.protocol.Entry;
import io.synod.spi.EmptyRunHandler;
import io.synod.spi.JournalSubscription;
import io.synod.support.Causes;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.BatchCursor;

/**
 * A subscription that reads the log directly from the mapped journal of a node in this process, without copying. The
 * node never unmaps the journal during a poll.
 */
public final class LocalSubscription extends WaitingSubscription implements JournalSubscription
{
    /** How often a reader tries a damaged entry again, and how long it waits for the repair before it fails. */
    private static final long REPAIR_POLL_NS = 5_000_000L;
    private static final long REPAIR_WAIT_NS = 10_000_000_000L;
    /** A filtered poll returns after it has read this much. */
    private static final int SCAN_BYTES = 1 << 20;
    private static final int ENTRY_COST = 256;

    private final EntryReader reader;
    private final LogCursor cursor;
    private final DecidedWaiters waiters;
    private final DecidedWaiters.Waiter waiter = new DecidedWaiters.Waiter();
    private final CommandHandler handler;
    /** Null for all commands. */
    private final SubjectFilter filter;
    private final Consumer<LocalSubscription> onClose;
    private final Entry entry = new Entry();
    private final BatchCursor commands = new BatchCursor();
    private final ReadMark mark = new ReadMark();
    /** The last decided slot at the time of the last poll. */
    private long seenThrough;
    /** Whether the last poll has delivered all that it could read. */
    private boolean isDrained;
    private int scannedBytes;

    /** The command at which a damaged entry last stopped this subscription, and since when. */
    private long damagedSequence;
    private long damagedSinceNs;

    public LocalSubscription(
        final EntryReader reader,
        final DecidedWaiters waiters,
        final long fromSequence,
        final SubjectFilter filter,
        final CommandHandler handler,
        final Consumer<LocalSubscription> onClose)
    {
        this.reader = reader;
        this.waiters = waiters;
        this.filter = filter;
        this.handler = handler;
        this.onClose = onClose;
        cursor = new LogCursor(reader);
        cursor.seek(fromSequence);
        mark.advance(fromSequence, LogPosition.UNKNOWN_TIME);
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
            return read(limit);
        }
        finally
        {
            endUse();
        }
    }

    private int read(final int limit)
    {
        final long decided = waiters.decidedThrough();
        seenThrough = decided;
        waiters.beginPoll(waiter);
        isDrained = false;
        // A slow reader may never find the log empty, and still maps the segment that it has left.
        reader.releaseTruncated();
        int handed = 0;
        scannedBytes = 0;
        while (handed < limit && scannedBytes < SCAN_BYTES && !use.isClosing() && cursor.read(decided, entry))
        {
            scannedBytes += filter == null ? 0 : ENTRY_COST + entry.length();
            handed += readEntry(limit - handed);
        }
        if (handed == 0)
        {
            reader.releaseTruncated();
            if (cursor.isTruncated())
            {
                throw new LogTruncatedException(cursor.nextSequence(), cursor.firstSequence());
            }
            if (cursor.isDamaged())
            {
                failUnlessRepairIsLikely();
            }
        }
        isDrained = handed < limit && scannedBytes < SCAN_BYTES;
        return handed;
    }

    private int readEntry(final int limit)
    {
        commands.wrap(entry.buffer(), entry.offset(), entry.length(), entry.firstSequence())
            .select(filter, cursor.nextSequence());
        int handed = 0;
        while (handed < limit && !use.isClosing())
        {
            if (!commands.nextSelected())
            {
                if (cursor.nextSequence() < entry.nextSequence())
                {
                    passCommand();
                }
                break;
            }
            if (filter != null)
            {
                // If the handler throws, the next poll starts at its command.
                cursor.moveTo(commands.sequence());
            }
            handed += deliver(limit - handed);
            passCommand();
        }
        return handed;
    }

    private void passCommand()
    {
        cursor.moveTo(commands.sequence() + 1);
        mark.advance(commands.sequence() + 1, entry.timeNs());
    }

    /** Delivers the current command, or up to {@code limit} empty ones, and returns their number. */
    private int deliver(final int limit)
    {
        if (commands.length() == 0 && commands.subjectLength() == 0 && filter == null &&
            handler instanceof EmptyRunHandler runs)
        {
            final int count = runs.onEmptyRun(commands.sequence(), commands.emptyRun(limit), entry.timeNs());
            commands.passEmpty(count);
            return count;
        }
        commands.handTo(handler, entry.timeNs());
        return 1;
    }

    private void failUnlessRepairIsLikely()
    {
        final long nowNs = System.nanoTime();
        if (damagedSequence != cursor.nextSequence())
        {
            damagedSequence = cursor.nextSequence();
            damagedSinceNs = nowNs;
        }
        if (cursor.isLost() || nowNs - damagedSinceNs >= REPAIR_WAIT_NS)
        {
            throw new SynodException(Reason.DAMAGED, "command " + damagedSequence + " is damaged on this member's " +
                "disk, and no " + (cursor.isLost() ? "other" : "reachable") + " member has a copy. Run 'synod " +
                "doctor'. A later poll continues here if the entry has been repaired");
        }
    }

    @Override
    public void await(final long maxNs)
    {
        if (scannedBytes >= SCAN_BYTES)
        {
            return;
        }
        waiters.await(waiter, seenThrough, cursor.isDamaged() ? Math.min(maxNs, REPAIR_POLL_NS) : maxNs);
    }

    @Override
    public boolean watch(final Runnable listener)
    {
        return isDrained && waiters.watch(waiter, seenThrough, listener);
    }

    @Override
    public boolean isDamaged()
    {
        return cursor.isDamaged();
    }

    @Override
    protected void refuseIfFaulted()
    {
        final Throwable fault = waiters.fault();
        if (fault != null)
        {
            throw new SynodException(
                Reason.FAULTED, "the node has stopped because of a fault: " + Causes.messageOf(fault), fault);
        }
    }

    @Override
    public long nextSequence()
    {
        return cursor.nextSequence();
    }

    @Override
    public void advance(final ReadMark other)
    {
        mark.copyTo(other);
    }

    @Override
    public boolean isServed()
    {
        return !waiters.isCutOff();
    }

    @Override
    public Optional<SynodException> stall()
    {
        return isServed() ? Optional.empty() : Optional.of(new SynodException(Reason.NO_LEADER, "this member has no " +
            "leader that a majority of the members can reach, so it may be missing commands. Start the members that " +
            "are down; 'synod doctor' lists them"));
    }

    @Override
    protected void releaseResources()
    {
        waiters.remove(waiter);
        onClose.accept(this);
    }
}
