// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToIntFunction;

import org.agrona.LangUtil;

import io.synod.SynodException;
import io.synod.client.ClientTimes;
import io.synod.failure.Reason;
import io.synod.handle.Interrupts;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Verify;
import io.synod.transport.CountedFrames;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.ClientIdentity;

/**
 * The only owner of a client's transport, connections and cores. It has no thread: a {@link LoopHost} calls {@link
 * #doWork}, or its halves {@link #send} and {@link #receive}. A step does not block, does not throw, and runs no
 * application code, so it may run on a replica thread. Other threads publish work in a {@link LoopTask}, and signal it.
 * <p>
 * The channels are open while there are connections or {@link SpareStreams}. If they are lost, or the members'
 * addresses change, they are reopened, and each connection gets a new id.
 */
public final class ClientLoop
{
    /** The longest wait for a loop to close something. It takes far less, unless its thread has stalled. */
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long FIRST_PAUSE_NS = 20_000L;
    private static final long MAX_PAUSE_NS = 1_000_000L;

    final LoopEnvironment environment;
    final ClientIdentity identity;
    final MemberDirectory directory;
    final OpenChannels channels;
    final Demultiplexer connections;
    final Schedule schedule;
    final WaitDiagnosis diagnosis;
    /** The time of the current step. */
    long nowNs;

    private final ClientTimes times;
    private final LoopHost host;
    private final ToIntFunction<LoopTask> visitor = this::visit;
    /** Null between steps. Not volatile, because a thread compares it only with itself. */
    private Thread stepping;
    /** Whether a full heap has interrupted {@link #loseChannels}. */
    private boolean isLosing;
    private volatile Runnable nodeSearch = () -> {};
    private volatile boolean mayLinger = true;
    /** Whether the last step has left no task and no open channels. */
    private volatile boolean isUnused = true;
    /** What tasks fail with once the loop has ended; null until then. */
    private volatile Throwable ending;
    private volatile Throwable fault;

    /** Opens nothing yet. */
    public ClientLoop(
        final LoopEnvironment environment,
        final ClientTransport transport,
        final MemberAddresses members,
        final ClientIdentity identity,
        final ClientTimes times,
        final Function<ClientLoop, LoopHost> hosts)
    {
        this.environment = environment;
        this.identity = identity;
        this.times = times;
        nowNs = environment.clock().nanoTime();
        directory = new MemberDirectory(members, environment.clock());
        schedule = new Schedule(times.keepAliveIntervalNs(), nowNs);
        diagnosis = new WaitDiagnosis(environment);
        channels = new OpenChannels(transport, this::wake);
        connections = new Demultiplexer(channels, schedule);
        host = hosts.apply(this);
    }

    // Called by the host.

    public int doWork()
    {
        final long startNs = nanoTime();
        return send(startNs) + receive(startNs);
    }

    /** The first half of a step: takes the other threads' work, offers its frames, and runs the transport. */
    public int send(final long timeNs)
    {
        if (!begin(timeNs))
        {
            return 0;
        }
        if (schedule.hasSignals())
        {
            isUnused = false;
            schedule.takeSignals();
        }
        int workCount = schedule.visitReady(visitor);
        try
        {
            workCount += channels.isOpen() ? runChannels() : openChannels();
        }
        catch (final Throwable ex)
        {
            loseChannels(ex);
        }
        stepping = null;
        return workCount;
    }

    /** The second half of a step: receives frames, completes requests, and checks the timers. */
    public int receive(final long timeNs)
    {
        if (!begin(timeNs))
        {
            return 0;
        }
        int workCount = 0;
        try
        {
            workCount += channels.isOpen() ? connections.receive() : 0;
            if (schedule.claimSweep(nowNs, connections.count()))
            {
                connections.sweep();
            }
        }
        catch (final Throwable ex)
        {
            loseChannels(ex);
        }
        schedule.expireBusy(nowNs);
        workCount += schedule.visitReady(visitor);
        if (!isUnused && connections.count() == 0 && !schedule.hasReady() && channels.isUnused())
        {
            isUnused = true;
        }
        stepping = null;
        return workCount;
    }

    private boolean begin(final long timeNs)
    {
        if (ending == null && fault() != null)
        {
            end(fault());
        }
        nowNs = timeNs;
        stepping = ending == null ? Thread.currentThread() : null;
        return stepping != null;
    }

    /** How long the host may wait for a wake-up or a frame before the next step. */
    public long idleNs(final long timeNs)
    {
        return ending != null || isUnused && !schedule.hasSignals() ?
            Long.MAX_VALUE : schedule.idleNs(timeNs, connections.count());
    }

    /** Whether no task waits for a member, so that nothing but keep-alives is due. */
    public boolean isResting()
    {
        return ending != null || !schedule.hasBusy();
    }

    /**
     * Ends the loop without waiting for the network. All tasks fail, now and whenever one is signalled.
     *
     * @param reason the fault that has stopped the host; null if it was closed.
     */
    public synchronized void end(final Throwable reason)
    {
        if (ending != null)
        {
            return;
        }
        fault = reason;
        ending = reason != null ? reason : new SynodException(Reason.CLOSED, "the log was closed");
        connections.markAllReady();
        failSignalled();
        connections.closeStreams();
        channels.close();
    }

    private synchronized void failSignalled()
    {
        schedule.takeSignals();
        schedule.visitReady(visitor);
    }

    private int visit(final LoopTask task)
    {
        if (task.isFinished())
        {
            return 0;
        }
        final Throwable failure = ending != null ? ending : task.thrown;
        try
        {
            return failure == null ? run(task) : fail(task, failure);
        }
        catch (final Throwable ex)
        {
            return fail(task, ex);
        }
    }

    private int run(final LoopTask task)
    {
        if (task.connection != null)
        {
            task.connection.followRoute();
            task.onTime(nowNs);
        }
        final int workCount = task.work(nowNs);
        final boolean isStalled = channels.takeBackPressure();
        if (task.connection == null)
        {
            return workCount;
        }
        if (workCount > 0)
        {
            schedule.markReady(task);
        }
        else if (isStalled)
        {
            schedule.markStalled(task);
        }
        if (isStalled || task.isBusy())
        {
            schedule.markBusy(task, nowNs);
        }
        return workCount;
    }

    private int fail(final LoopTask task, final Throwable failure)
    {
        try
        {
            task.onFailure(failure);
            task.finish();
        }
        catch (final Throwable ex)
        {
            // The heap is full. The next visit tries again.
            task.thrown = failure;
            schedule.markBusy(task, nowNs);
        }
        return 1;
    }

    private int openChannels()
    {
        if (connections.count() == 0 && !channels.isOpening() || !channels.tryOpen(directory.members(), nowNs))
        {
            return 0;
        }
        final Throwable failure = channels.failure();
        if (channels.isOpen())
        {
            connections.renewAll();
        }
        else if (failure != null)
        {
            connections.tasks().forEach(task -> task.onOpenFailure(failure));
            connections.markAllReady();
        }
        return 1;
    }

    private int runChannels()
    {
        if (isLosing)
        {
            loseChannels(null);
            return 1;
        }
        final MemberAddresses moved =
            directory.isCheckDue() ? directory.changedAddresses(id -> channels.link(id).isConnected()) : null;
        if (moved != null)
        {
            loseChannels(null);
            directory.use(moved);
            return 1;
        }
        final int workCount = channels.work(directory.members().members());
        if (channels.takeChange())
        {
            connections.markAllReady();
        }
        connections.spares.closeExpired(nowNs);
        if (connections.count() == 0 && (!mayLinger || connections.spares.isEmpty()))
        {
            connections.closeStreams();
            channels.close();
            directory.reset();
        }
        return workCount;
    }

    /** Every connection sees its links go down before they are reopened, and so connects again. */
    private void loseChannels(final Throwable cause)
    {
        try
        {
            isLosing = true;
            connections.closeStreams();
            channels.lose();
            connections.markAllReady();
            isLosing = false;
            schedule.visitReady(visitor);
            diagnosis.onLoss(cause, nowNs);
        }
        catch (final OutOfMemoryError ex)
        {
            // The next step with open channels starts again, because they may now be half closed.
        }
    }

    // Called by tasks.

    /** Gives a task its connection, which connects as it is visited. A null route means the main log. */
    public ClientConnection connect(final LoopTask task, final LogRoute route)
    {
        Verify.that(isInside() && task.connection == null, "the loop gives a task one connection");
        final ClientConnection connection = new ClientConnection(this, task, route);
        channels.onNewConnection(route);
        task.connection = connection;
        connections.add(connection);
        return connection;
    }

    void searchUnknownNodes(final long wanted)
    {
        if ((wanted & ~directory.members().members()) != MemberSet.EMPTY)
        {
            nodeSearch.run();
        }
    }

    // Called by any thread.

    /** Enables probes, which find out why no member responds while a connection waits. */
    public void probeSilentMembers(final BiFunction<MemberAddresses, Boolean, WaitCause> probe)
    {
        diagnosis.probeWith(probe);
    }

    /** Sets the search for nodes. It runs repeatedly while a named log has a replica on a node that is unknown here. */
    public void searchNodesWith(final Runnable search)
    {
        nodeSearch = search;
    }

    /** Ignores the membership changes that members report. Call this before the first connection. */
    public ClientLoop pinMembers()
    {
        directory.pin();
        return this;
    }

    /** The adapters that count a connection's accepted and rejected frames. Only the loop's thread may call this. */
    public List<CountedFrames> adaptersOf(final long connectionId)
    {
        return connections.adaptersOf(connectionId);
    }

    void signal(final LoopTask task)
    {
        final boolean isNew = schedule.signal(task);
        if (ending != null)
        {
            failSignalled();
        }
        else if (isNew)
        {
            host.wake();
        }
    }

    public void wake()
    {
        host.wake();
    }

    public LoopHost host()
    {
        return host;
    }

    public ClientTimes times()
    {
        return times;
    }

    public long nanoTime()
    {
        return environment.clock().nanoTime();
    }

    public long nextRandom()
    {
        return environment.random().getAsLong();
    }

    /** Runs a task that may block, such as a call of a logger. */
    public void runInBackground(final Runnable task)
    {
        environment.background().execute(task);
    }

    /** Whether the caller is in a step of this loop. */
    public boolean isInside()
    {
        return stepping == Thread.currentThread();
    }

    /** Whether there is no task, and the channels are closed. No step is needed until the next signal. */
    public boolean isIdle()
    {
        return (ending != null || !schedule.hasSignals() && isUnused) && channels.hasClosed();
    }

    /** The fault that has stopped the client's node; null if there is none. */
    public Throwable fault()
    {
        return fault != null ? fault : environment.fault().get();
    }

    /** The formation id of the latest cluster that has replaced another; 0 if there is none. */
    public long replacedBy()
    {
        return directory.replacedBy();
    }

    /** Throws if the node has stopped with a fault, or the last attempt to open the channels has failed. */
    public void refuseIfStopped()
    {
        TransportStoppedException.throwIfFaulted(fault());
        final Throwable failure = channels.failure();
        if (failure != null)
        {
            LangUtil.rethrowUnchecked(failure);
        }
    }

    /** Waits until the channels are open, and throws if they cannot be opened. Call this after adding a task. */
    public void awaitOpen()
    {
        if (!channels.isOpen())
        {
            final long attempts = channels.attempts();
            await(() -> channels.isOpen() || channels.attempts() != attempts || isIdle(), Long.MAX_VALUE);
            refuseIfStopped();
        }
    }

    /** Waits for a future that the loop completes. Returns false if the timeout expired first. */
    public boolean await(final CompletableFuture<?> future, final long timeoutNs) throws InterruptedException
    {
        final Thread waiter = Thread.currentThread();
        final Future<?> unused = future.whenComplete((result, failure) -> LockSupport.unpark(waiter));
        final long startNs = nanoTime();
        for (long leftNs = timeoutNs; !future.isDone() && leftNs > 0; leftNs = timeoutNs - (nanoTime() - startNs))
        {
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
            host.park(leftNs);
        }
        return future.isDone();
    }

    /** Checks a condition until it holds or the timeout expires, even if the thread is interrupted. */
    public void await(final BooleanSupplier condition, final long timeoutNs)
    {
        final long startNs = nanoTime();
        boolean wasInterrupted = false;
        long pauseNs = FIRST_PAUSE_NS;
        while (!condition.getAsBoolean() && nanoTime() - startNs < timeoutNs)
        {
            wasInterrupted |= Thread.interrupted();
            host.park(pauseNs);
            pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
        }
        Interrupts.restore(wasInterrupted);
    }

    /** As {@link #await(BooleanSupplier, long)}, for tasks that were told to close. */
    public void awaitClosed(final BooleanSupplier areClosed)
    {
        await(areClosed, CLOSE_TIMEOUT_NS + 2 * times.retryIntervalNs());
    }

    /** Makes the channels close as soon as they have no connection, and waits for that. Close the tasks first. */
    public void close()
    {
        mayLinger = false;
        host.wake();
        awaitClosed(this::isIdle);
    }
}
