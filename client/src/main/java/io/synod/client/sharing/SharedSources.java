// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.NanoClock;

import io.synod.CommandHandler;
import io.synod.handle.Handle;
import io.synod.handle.WaitingSubscription;

/** The sources of one log in one client or node. It decides which source each subscription reads. Thread-safe. */
@SuppressWarnings("ReferenceEquality") // Sources and readers are compared by identity.
public final class SharedSources
{
    /** A subscription shares its source if another is at most this many commands behind it. */
    static final int NEAR = 4096;

    final NanoClock clock;
    private final CommandSource.Opener opener;
    private final RingBudget budget;
    private final ReentrantLock lock = new ReentrantLock();
    /** The oldest first. Readers of a shared source move only to an older one, so they never swap places. */
    private volatile SharedSource[] sources = {};

    public SharedSources(final CommandSource.Opener opener, final RingBudget budget, final NanoClock clock)
    {
        this.opener = opener;
        this.budget = budget;
        this.clock = clock;
    }

    /** {@code onClose} is called when the subscription has closed. */
    public WaitingSubscription subscribe(
        final long fromSequence, final CommandHandler handler, final Consumer<Handle> onClose)
    {
        return new SharingSubscription(this, fromSequence, handler, onClose);
    }

    /**
     * Finds or opens a source for a reader. {@code formation} is the id of the cluster whose commands it has read; 0
     * for a new subscription.
     */
    SharedSource enter(final Reader reader, final long formation, final CommandHandler handler)
    {
        final long sequence = reader.position.getOpaque();
        lock.lock();
        try
        {
            for (final SharedSource shared : sources)
            {
                if (shared.accepts(sequence) &&
                    (formation == 0 ? suitsNewReader(shared, sequence) : formation == shared.source.formation()))
                {
                    shared.add(reader);
                    return shared;
                }
            }
            return open(reader, formation, handler);
        }
        finally
        {
            lock.unlock();
        }
    }

    /**
     * A new subscription must not inherit the past: neither commands that the members might no longer serve, nor the
     * formation id of a cluster that might be gone.
     */
    private static boolean suitsNewReader(final SharedSource shared, final long sequence)
    {
        return sequence >= shared.ring().end() && (shared.source.formation() == 0 || shared.source.isServed());
    }

    private SharedSource open(final Reader reader, final long formation, final CommandHandler handler)
    {
        final SharedSource opened = new SharedSource(opener, reader.position.getOpaque(), formation, handler);
        opened.add(reader);
        sources = ArrayUtil.add(sources, opened);
        try
        {
            if (hasFollower(reader, 0))
            {
                opened.share(budget);
            }
        }
        catch (final OutOfMemoryError ex)
        {
            leave(opened, reader);
            throw ex;
        }
        return opened;
    }

    /**
     * Adds a reader to an older shared source that has reached its position, and returns that source. The caller must
     * then leave the current one. Otherwise it shares the current source if another reader is about to need it, and
     * returns null. It never waits for another thread.
     */
    SharedSource regroup(final SharedSource current, final Reader reader)
    {
        final SharedSource[] all = sources;
        if ((all[0] == current && (all.length == 1 || current.ring() != null)) || !lock.tryLock())
        {
            return null;
        }
        try
        {
            for (final SharedSource shared : sources)
            {
                if (shared == current && current.ring() != null)
                {
                    return null;
                }
                if (shared.accepts(reader.position.getOpaque()) && shared.source.isServed() &&
                    shared.source.formation() == current.source.formation())
                {
                    shared.add(reader);
                    return shared;
                }
            }
            if (hasFollower(reader, NEAR))
            {
                current.share(budget);
            }
            return null;
        }
        finally
        {
            lock.unlock();
        }
    }

    private boolean hasFollower(final Reader reader, final int maxDistance)
    {
        for (final SharedSource shared : sources)
        {
            for (final Reader other : shared.readers())
            {
                final long distance = reader.position.getOpaque() - other.position.getOpaque();
                if (other != reader && distance >= 0 && distance <= maxDistance)
                {
                    return true;
                }
            }
        }
        return false;
    }

    /** Closes the source if this was its last reader. */
    void leave(final SharedSource shared, final Reader reader)
    {
        lock.lock();
        try
        {
            shared.remove(reader);
            if (shared.readers().length > 0)
            {
                return;
            }
            sources = ArrayUtil.remove(sources, shared);
        }
        finally
        {
            lock.unlock();
        }

        if (shared.ring() != null)
        {
            budget.release(shared.ring());
        }
        shared.close();
    }
}
