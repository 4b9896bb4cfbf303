// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.CommandHandler;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.journal.StorageFault;
import io.synod.kafka.cluster.Partition;
import io.synod.spi.JournalSubscription;
import io.synod.spi.LocalJournal;
import io.synod.spi.LocalReplica;
import io.synod.spi.UnnamedSubscription;
import io.synod.topics.format.TopicLogs;

/**
 * Reads a partition from the journal of this member's replica while that can serve it, and otherwise through an
 * ordinary subscription to any replica. It changes between them at the same position. Only the ordinary subscription
 * reports failures, because another replica may have what this one lacks. Unlike with other subscriptions, only the
 * polling thread may close it.
 */
final class PartitionSubscription implements UnnamedSubscription
{
    /** How long the replica may lag or have no leader. An election is usually over by then. */
    static final long MAX_LAG_NS = TimeUnit.SECONDS.toNanos(1);
    /** The shortest use of an ordinary subscription, because opening one is costly. */
    static final long MIN_REMOTE_NS = TimeUnit.SECONDS.toNanos(1);
    /** The longest time between polls. Nothing signals that the replica is truncated, lags or has lost its leader. */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Null if the partition cannot be read locally. */
    private final LocalJournal journal;
    private final LongFunction<Subscription> remote;
    private final CommandHandler handler;
    private final NanoClock clock;
    private Subscription current;
    /** The same as {@link #current}, or null if that is an ordinary subscription. */
    private JournalSubscription local;
    private long remoteSinceNs;
    /** The last sequence that the journal has failed to deliver. */
    private long failedSequence;
    /** Whether the replica has had no leader, or has lacked {@link #awaitedSlot}, since {@link #behindSinceNs}. */
    private boolean isBehind;
    private long awaitedSlot;
    private long behindSinceNs;
    private boolean isClosed;

    PartitionSubscription(
        final LocalJournal journal, final LongFunction<Subscription> remote, final long fromSequence,
        final CommandHandler handler, final NanoClock clock)
    {
        this.journal = journal;
        this.remote = remote;
        this.handler = handler;
        this.clock = clock;
        if (!openLocal(fromSequence))
        {
            openRemote(fromSequence);
        }
    }

    static PartitionSubscription open(
        final Partition partition, final Optional<LocalJournal> journal, final long fromSequence,
        final CommandHandler handler)
    {
        // The target of an atomic appender needs the reader of its machine kind, which may block on a query.
        return new PartitionSubscription(
            TopicLogs.hasPlainCommands(partition.info().options()) ? journal.orElse(null) : null,
            from -> partition.log().subscribe(Start.sequence(from), handler), fromSequence, handler,
                SystemNanoClock.INSTANCE);
    }

    private boolean openLocal(final long sequence)
    {
        if (journal == null || sequence <= failedSequence)
        {
            return false;
        }
        final LocalReplica replica = journal.state();
        if (replica.leaderMemberId() < 0 || sequence < replica.firstSequence() ||
            sequence > replica.decidedSequence() + 1)
        {
            return false;
        }
        local = journal.subscribe(sequence, handler).orElse(null);
        if (local != null)
        {
            isBehind = false;
            use(local);
        }
        return local != null;
    }

    private void openRemote(final long sequence)
    {
        final Subscription opened = remote.apply(sequence);
        local = null;
        remoteSinceNs = clock.nanoTime();
        use(opened);
    }

    private void use(final Subscription next)
    {
        final Subscription previous = current;
        current = next;
        if (previous != null)
        {
            previous.close();
        }
    }

    @Override
    public int poll(final int limit)
    {
        if (isClosed)
        {
            return 0;
        }
        if (local == null && !returnToJournal())
        {
            return current.poll(limit);
        }
        final int count = pollJournal(limit);
        if (count < limit && !isClosed && (nextSequence() <= failedSequence || !journal.isRunning() || hasLagged()))
        {
            openRemote(nextSequence());
        }
        return count;
    }

    private boolean returnToJournal()
    {
        return journal != null && clock.nanoTime() - remoteSinceNs >= MIN_REMOTE_NS && current.isServed() &&
            openLocal(nextSequence());
    }

    private int pollJournal(final int limit)
    {
        final long before = nextSequence();
        try
        {
            final int count = local.poll(limit);
            failedSequence = local.isDamaged() ? nextSequence() : failedSequence;
            return count;
        }
        catch (final SynodException | StorageFault ex)
        {
            // If the handler has thrown this, it does so again for the ordinary subscription.
            failedSequence = nextSequence();
            return (int)(nextSequence() - before);
        }
    }

    /** Whether the replica has had no leader, or has lacked a slot that the leader has decided, for too long. */
    private boolean hasLagged()
    {
        final boolean hasLeader = journal.state().leaderMemberId() >= 0;
        if (isBehind && !(hasLeader && journal.decidedSlot() >= awaitedSlot))
        {
            return clock.nanoTime() - behindSinceNs >= MAX_LAG_NS;
        }
        awaitedSlot = journal.leaderSlot();
        isBehind = !hasLeader || journal.decidedSlot() < awaitedSlot;
        behindSinceNs = isBehind ? clock.nanoTime() : 0;
        return false;
    }

    /** Whether the next poll reads the journal. If so, wait with {@link #watch} instead of {@link #awaitAny}. */
    boolean isLocal()
    {
        return local != null;
    }

    /** As {@link JournalSubscription#watch}. Returns for how many nanoseconds no poll is needed without a signal. */
    long watch(final Runnable listener)
    {
        if (!local.watch(listener))
        {
            return 0;
        }
        return isBehind ? Math.max(0, MAX_LAG_NS - (clock.nanoTime() - behindSinceNs)) : MAX_WAIT_NS;
    }

    @Override
    public long beginWait(final long nowNs)
    {
        return current.beginWait(nowNs);
    }

    @Override
    public void endWait()
    {
        current.endWait();
    }

    @Override
    public long nextSequence()
    {
        return current.nextSequence();
    }

    @Override
    public boolean isClosed()
    {
        return isClosed || (local == null && current.isClosed());
    }

    @Override
    public void close()
    {
        isClosed = true;
        current.close();
    }
}
