// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.synod.CommandHandler;
import io.synod.LogPosition;
import io.synod.ReadMark;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.handle.Handle;
import io.synod.handle.WaitingSubscription;
import io.synod.protocol.Verify;
import io.synod.support.Causes;

/**
 * An application's subscription. It reads a source of its own, or the ring of a shared one, and moves between sources
 * without a gap or a repetition. One thread at a time polls it, and any thread may close it.
 */
final class SharingSubscription extends WaitingSubscription
{
    /** How often a subscription that is receiving commands looks for a source to share. */
    static final long REGROUP_NS = 10_000_000L;
    /** How long it stays away from other sources after it has fallen out of a ring. Doubles if that repeats soon. */
    static final long FIRST_ABSENCE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_ABSENCE_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long SOON_NS = TimeUnit.MINUTES.toNanos(1);
    /** After a pause this long, a poll may fill the ring repeatedly, because the next poll may be far off too. */
    static final long RARE_NS = 100_000_000L;
    private static final int MAX_FILLS = 64;

    private final SharedSources sources;
    private final CommandHandler handler;
    private final Consumer<Handle> onClose;
    private final Reader reader;
    private final CommandRing.Copy copy = new CommandRing.Copy();
    private final ReadMark mark = new ReadMark();
    private volatile SharedSource shared;
    private long polledNs;
    private long regroupNs;
    private long absenceNs;
    private long absentUntilNs;

    SharingSubscription(
        final SharedSources sources, final long fromSequence, final CommandHandler handler,
        final Consumer<Handle> onClose)
    {
        this.sources = sources;
        this.handler = handler;
        this.onClose = onClose;
        reader = new Reader(fromSequence);
        mark.advance(fromSequence, LogPosition.UNKNOWN_TIME);
        regroupNs = sources.clock.nanoTime();
        polledNs = regroupNs;
        absentUntilNs = regroupNs - SOON_NS;
        shared = sources.enter(reader, 0, handler);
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
            final SharedSource current = shared;
            final int delivered = current.ring() == null ? pollDirectly(current, limit) : pollRing(current, limit);
            if (delivered > 0 && !use.isClosing())
            {
                regroupIfDue();
            }
            return delivered;
        }
        finally
        {
            copy.release();
            endUse();
        }
    }

    private int pollDirectly(final SharedSource current, final int limit)
    {
        final long next = current.source.nextSequence();
        final long position = reader.position.getPlain();
        Verify.that(next == position, "an unshared source is where its reader is", next, position);
        try
        {
            return current.source.poll(limit);
        }
        finally
        {
            reader.position.setOpaque(current.source.nextSequence());
            current.source.advance(mark);
        }
    }

    private int pollRing(final SharedSource current, final int limit)
    {
        current.source.refuseIfFailed();
        final CommandRing ring = current.ring();
        final long nowNs = sources.clock.nanoTime();
        int delivered = deliver(ring, limit);
        // In a loop over many subscriptions, one fill per pass keeps them all in the ring.
        int fillsLeft = nowNs - polledNs >= RARE_NS ? MAX_FILLS : delivered == 0 ? 1 : 0;
        polledNs = nowNs;
        while (fillsLeft > 0 && delivered < limit && reader.position.getPlain() >= ring.end() && !use.isClosing())
        {
            fillsLeft = current.fill(reader, nowNs) ? fillsLeft - 1 : 0;
            delivered += deliver(ring, limit - delivered);
        }

        final long next = reader.position.getPlain();
        final RuntimeException failure = current.failure();
        if (failure != null && delivered == 0 && next == ring.end())
        {
            throw failure;
        }
        // A subscription that is ahead of a failed source does not need the command that has failed.
        if ((next < ring.first() || (failure != null && next > ring.end())) && !use.isClosing())
        {
            fallOut(current);
        }
        return delivered;
    }

    private int deliver(final CommandRing ring, final int limit)
    {
        final long end = ring.end();
        long next = reader.position.getPlain();
        int delivered = 0;
        while (delivered < limit && next < end && !use.isClosing() && ring.read(next, copy))
        {
            copy.handTo(handler, next);
            reader.position.setOpaque(++next);
            mark.advance(next, copy.timeNs());
            delivered++;
        }
        return delivered;
    }

    private void fallOut(final SharedSource current)
    {
        final long nowNs = sources.clock.nanoTime();
        if (nowNs - absentUntilNs >= 0)
        {
            absenceNs = nowNs - absentUntilNs < SOON_NS ? Math.min(2 * absenceNs, MAX_ABSENCE_NS) : FIRST_ABSENCE_NS;
            absentUntilNs = nowNs + absenceNs;
            regroupNs = absentUntilNs;
        }
        try
        {
            moveTo(sources.enter(reader, current.source.formation(), handler));
        }
        catch (final SynodException ex)
        {
            // A client or node that is closing also closes this subscription.
            if (!Causes.hasReason(ex, Reason.CLOSED))
            {
                throw ex;
            }
        }
    }

    private void regroupIfDue()
    {
        final long nowNs = sources.clock.nanoTime();
        if (nowNs - regroupNs >= 0)
        {
            regroupNs = nowNs + REGROUP_NS;
            final SharedSource better = sources.regroup(shared, reader);
            if (better != null)
            {
                moveTo(better);
            }
        }
    }

    private void moveTo(final SharedSource next)
    {
        final SharedSource left = shared;
        final long before = left.source.formation();
        final long after = next.source.formation();
        Verify.that(before == after || before == 0 || after == 0, "a reader stays with its cluster", before, after);
        shared = next;
        sources.leave(left, reader);
    }

    @Override
    public void await(final long maxNs)
    {
        final SharedSource current = shared;
        if (current.ring() == null)
        {
            current.source.await(maxNs);
        }
        else
        {
            current.await(reader, maxNs);
        }
    }

    @Override
    public long beginWait(final long nowNs)
    {
        final SharedSource current = shared;
        return current.ring() == null ? current.source.beginWait(nowNs) : current.beginWait(reader, nowNs);
    }

    @Override
    public void endWait()
    {
        reader.waiter = null;
        shared.source.endWait();
    }

    @Override
    public Optional<SynodException> stall()
    {
        return shared.source.stall();
    }

    @Override
    public boolean isServed()
    {
        final CommandSource source = shared.source;
        return source.isServed() && source.isAccepted() && source.stall().isEmpty();
    }

    @Override
    public long nextSequence()
    {
        final SharedSource current = shared;
        return current.ring() == null ? current.source.nextSequence() : reader.position.getOpaque();
    }

    @Override
    public void advance(final ReadMark other)
    {
        mark.copyTo(other);
        if (use.isMine() && shared.ring() == null)
        {
            // In the handler, the source is ahead of the mark.
            shared.source.advance(other);
        }
    }

    @Override
    public void close()
    {
        if (use.isMine() && shared.ring() == null)
        {
            shared.source.pause();
        }
        super.close();
    }

    @Override
    protected void releaseResources()
    {
        shared.onClosed(reader);
        Closing.closeAll(() -> sources.leave(shared, reader), () -> onClose.accept(this));
    }
}
