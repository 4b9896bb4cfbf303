// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.LogPosition;
import io.synod.LogTruncatedException;
import io.synod.ReadMark;
import io.synod.SynodException;
import io.synod.client.sharing.CommandSource;
import io.synod.failure.Reason;
import io.synod.support.SubjectBuffer;
import io.synod.support.SubjectFilter;

/**
 * The application's side of a subscription that reads from a member. It delivers the commands in the ring of its {@link
 * SubscriberTask}. One thread at a time may poll it, and any thread may close it.
 */
public final class RemoteSubscription extends CommandSource
{
    private final SubscriberTask task;
    private final RecordRing ring;
    private final CommandHandler handler;
    private final ReadMark mark = new ReadMark();
    private final AtomicLong nextSequence;
    /** The views that the handler gets. They end where the command ends, and are emptied after the call. */
    private final UnsafeBuffer command = new UnsafeBuffer(0, 0);
    private final SubjectBuffer withSubject = new SubjectBuffer();
    private final LoopHost host;
    private boolean isPaused;
    /** The task's count of changes before the last poll. */
    private volatile int seenChanges;

    /** Begins to connect. {@code fromSequence} is at least 1; {@code formation} is as for {@link Opener}. */
    public RemoteSubscription(
        final LogEndpoint log,
        final long fromSequence,
        final long formation,
        final SubjectFilter filter,
        final CommandHandler handler)
    {
        this.handler = handler;
        host = log.loop().host();
        nextSequence = new AtomicLong(fromSequence);
        mark.advance(fromSequence, LogPosition.UNKNOWN_TIME);
        task = new SubscriberTask(log, fromSequence, formation, filter);
        ring = task.commands;
        task.signal();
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
            host.poll();
            task.refuseIfFailed();
            if (seenChanges != task.changes)
            {
                seenChanges = task.changes;
            }
            // Read the obstacle first. The commands before it are then in the ring.
            final SubscriberTask.Obstacle obstacle = task.obstacle;
            final int delivered = deliver(limit);
            if (delivered == 0 && obstacle != SubscriberTask.Obstacle.NONE && ring.isEmpty())
            {
                throw failureOf(obstacle);
            }
            return delivered;
        }
        finally
        {
            endUse();
        }
    }

    private int deliver(final int limit)
    {
        final boolean wasNeglected = task.isNeglected();
        int delivered = 0;
        isPaused = false;
        try
        {
            // A command whose handler throws stays in the ring.
            for (; delivered < limit && !isPaused && ring.hasNext(); ring.next())
            {
                delivered += take(ring.buffer(), ring.offset());
            }
            if (wasNeglected && !ring.hasNext())
            {
                // The next poll may be far off too, and would fall behind if it got no more than this one.
                task.readFurtherAhead();
            }
            return delivered;
        }
        finally
        {
            command.wrap(0, 0);
            withSubject.hide();
            ring.release();
            if (task.canResume())
            {
                task.signal();
            }
        }
    }

    /** Returns the number of commands in the current record. */
    private int take(final DirectBuffer record, final int at)
    {
        final long sequence = record.getLong(at);
        final long timeNs = record.getLong(at + SubscriberTask.TIME_OFFSET);
        nextSequence.setRelease(sequence);
        if (ring.type() == SubscriberTask.SKIP)
        {
            mark.advance(record.getLong(at + SubscriberTask.MARK_OFFSET), timeNs);
            return 0;
        }
        final int subjectLength = ring.type();
        final int length = ring.length() - SubscriberTask.BYTES_OFFSET - subjectLength;
        command.wrap(record, at + SubscriberTask.BYTES_OFFSET, length + subjectLength);
        if (subjectLength > 0)
        {
            withSubject.show(command, length, subjectLength);
        }
        handler.onCommand(sequence, timeNs, record.getLong(at + SubscriberTask.SESSION_OFFSET),
            subjectLength > 0 ? withSubject : command, 0, length);
        nextSequence.setRelease(sequence + 1);
        mark.advance(sequence + 1, timeNs);
        return 1;
    }

    private RuntimeException failureOf(final SubscriberTask.Obstacle obstacle)
    {
        return switch (obstacle)
        {
            case TRUNCATED -> new LogTruncatedException(nextSequence(), task.firstSequence);
            case DAMAGED -> new SynodException(Reason.DAMAGED, "command " + nextSequence() + " is damaged on the " +
                "disk of every reachable member that has it. Run 'synod doctor'. A later poll continues here if the " +
                "entry has been repaired");
            case REPLACED -> replaced();
            default -> new SynodException(Reason.UNSUPPORTED, WaitCause.OUTDATED_MEMBERS.text());
        };
    }

    static IllegalStateException replaced()
    {
        return new SynodException(Reason.CLUSTER_REPLACED,
            "the members now belong to a new cluster, perhaps restored from a backup, " +
            "whose log may differ from what was read. Subscribe again, from a command that both clusters have");
    }

    @Override
    public long beginWait(final long nowNs)
    {
        final long waitNs = task.beginWait();
        return ring.isEmpty() && task.obstacle == SubscriberTask.Obstacle.NONE && task.changes == seenChanges ?
            waitNs : 0;
    }

    @Override
    public void endWait()
    {
        task.endWait();
    }

    @Override
    public void await(final long maxNs)
    {
        host.park(Math.min(maxNs, beginWait(0)));
        endWait();
    }

    @Override
    public Optional<SynodException> stall()
    {
        return task.stall();
    }

    @Override
    public boolean isServed()
    {
        return task.isServed;
    }

    @Override
    public boolean isAccepted()
    {
        return task.isAccepted;
    }

    @Override
    public long formation()
    {
        return task.formation;
    }

    @Override
    public boolean hasEnded()
    {
        return task.hasEnded();
    }

    @Override
    public void refuseIfFailed()
    {
        task.refuseIfFailed();
    }

    @Override
    public void pause()
    {
        isPaused = true;
    }

    @Override
    public void onArrival(final Runnable action)
    {
        task.onArrival = action;
    }

    @Override
    public long nextSequence()
    {
        return nextSequence.getAcquire();
    }

    @Override
    public void advance(final ReadMark other)
    {
        mark.copyTo(other);
    }

    @Override
    protected void releaseResources()
    {
        task.beginClose();
    }
}
