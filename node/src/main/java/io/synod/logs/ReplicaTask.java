// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.member.Member;
import io.synod.member.MemberDuty;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.replica.Replica;
import io.synod.transport.FrameSink;

/**
 * Runs the replica of one named log on the shared replica thread. If the replica throws, the exception is reported as a
 * fault of that log, and the replica is not run again.
 */
final class ReplicaTask extends SleepingTask implements FrameSink, StartQueue.Entry
{
    /**
     * If the replica's last step is older than this, it does a step before it handles a client's frame. Commands get
     * the time of the last step, so this keeps their timestamps as accurate as in log 0.
     */
    private static final long MAX_CLOCK_AGE_NS = 1_000_000L;

    private final ReplicaRouter router;
    private final Consumer<Throwable> faults;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    /** Null once the replica participates. */
    private StartingReplica starting;
    private Member member;
    /** Null until the log is open. Written after {@link #member}. */
    private volatile MemberDuty duty;
    /** Completes when the log's other tasks have stopped, so its streams may be closed. Null until {@code stop}. */
    private volatile CompletableFuture<Void> othersStopped;
    private volatile boolean hasFailed;
    private boolean isQueued;
    private boolean hasTurn;
    private long tailPosition;

    ReplicaTask(final LogThreads threads, final ReplicaRouter router, final int id, final Consumer<Throwable> faults)
    {
        super(router.replicas, id);
        this.router = router;
        this.faults = faults;
        starting = new StartingReplica(threads.disk, this, this::onFault);
    }

    void start(final Member opened, final MemberDuty openedDuty)
    {
        member = opened;
        openedDuty.enableStandingHeartbeats(standing());
        duty = openedDuty;
        wake();
    }

    /** Returns a future that completes when no thread uses the replica, and its streams are closed. */
    CompletableFuture<Void> stop(final CompletableFuture<Void> otherTasks)
    {
        othersStopped = otherTasks;
        wake();
        return otherTasks.thenCompose(done ->
        {
            wake();
            return stopped;
        });
    }

    private void onFault(final Throwable fault)
    {
        hasFailed = true;
        faults.accept(fault);
    }

    private boolean isRunning()
    {
        return !hasFailed && othersStopped == null;
    }

    /** Whether the replica waits for its files to open or for its {@link StartQueue} turn. It is woken afterward. */
    private boolean isWaiting()
    {
        return duty == null || isQueued;
    }

    @Override
    public void onTurn()
    {
        isQueued = false;
        hasTurn = true;
        schedule();
    }

    @Override
    public boolean hasSettled()
    {
        return !isRunning() ||
            (starting == null && (isAsleep() || member.metrics().get(Metric.LEADER_BALLOT) != Ballot.NONE));
    }

    void onPeerFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!isWaiting())
        {
            beforeInput(Long.MAX_VALUE);
        }
        try
        {
            if (starting != null)
            {
                starting.onPeerFrame(buffer, offset, length);
            }
            else if (isRunning())
            {
                duty.onPeerFrame(buffer, offset, length);
            }
        }
        catch (final Throwable ex)
        {
            onFault(ex);
        }
    }

    /** Returns false if the frame must be delivered again later. A starting or stopped replica drops the frame. */
    boolean onClientFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        if (starting != null || !isRunning())
        {
            return true;
        }
        beforeInput(MAX_CLOCK_AGE_NS);
        try
        {
            return !isRunning() || duty.onClientFrame(buffer, offset, length);
        }
        catch (final Throwable ex)
        {
            onFault(ex);
            return true;
        }
    }

    @Override
    public boolean offer(
        final int to,
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        if (starting == null)
        {
            return router.peers.offer(to, head, headLength, body, bodyOffset, bodyLength);
        }
        starting.offer(to, head, headLength, body, bodyOffset, bodyLength);
        return true;
    }

    @Override
    protected int step(final long nowNs)
    {
        try
        {
            if (!isRunning())
            {
                stop();
                return 0;
            }
            if (isWaiting())
            {
                return 0;
            }
            return starting == null ? stepMember(nowNs) : begin(nowNs);
        }
        catch (final Throwable ex)
        {
            onFault(ex);
            return 0;
        }
    }

    private int begin(final long nowNs)
    {
        if (!hasTurn && !duty.isFirstStart())
        {
            isQueued = true;
            router.starts.add(this);
            return 0;
        }
        final StartingReplica start = starting;
        if (start.isStepping() || hasFailed)
        {
            return 0;
        }
        start.send(router.peers);
        if (!duty.takesPart())
        {
            start.stepIfDue(duty, nowNs);
            return 0;
        }
        starting = null;
        // Do a step first, so that the replica knows the current time when it handles the buffered frames.
        stepMember(nowNs);
        start.passRest(duty);
        return 1;
    }

    private int stepMember(final long nowNs)
    {
        final MemberDuty current = duty;
        final int workCount = current.prepare(nowNs) + current.doWork(nowNs);
        if (current.tailPosition() != tailPosition)
        {
            tailPosition = current.tailPosition();
            member.syncer().wake();
        }
        if (current.isActive())
        {
            router.onActive();
        }
        router.onUndecided(current.undecidedSlots());
        return workCount;
    }

    private void stop()
    {
        onStopped();
        if (isEnded || othersStopped == null || !othersStopped.isDone() || starting != null && starting.isStepping())
        {
            return;
        }
        end();
        try
        {
            if (duty != null)
            {
                member.closeStreams();
            }
        }
        finally
        {
            onThreadEnd();
            stopped.complete(null);
        }
    }

    @Override
    protected long restNs()
    {
        try
        {
            if (starting != null)
            {
                return isWaiting() ? Replica.UNTIL_WOKEN : 0;
            }
            return isRunning() ? duty.restNs() : Replica.UNTIL_WOKEN;
        }
        catch (final Throwable ex)
        {
            onFault(ex);
            return 0;
        }
    }

    @Override
    void onThreadEnd()
    {
        if (duty != null)
        {
            duty.onClose();
        }
    }
}
