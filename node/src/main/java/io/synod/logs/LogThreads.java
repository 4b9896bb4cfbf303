// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

import org.agrona.concurrent.Agent;

import io.synod.environment.NodeEnvironment;
import io.synod.journal.DiskReserves;
import io.synod.journal.WriteAhead;
import io.synod.member.storage.SnapshotThreads;
import io.synod.transport.aeron.Sleeper;

/** The threads that all named logs of a node share. {@code NodeProcess} starts the threads for {@link #agents}. */
public final class LogThreads
{
    private static final long AGENT_TICK_NS = 4_000_000L;
    private static final long SWEEP_NS = 1_000_000_000L;
    private static final long LONG_SLEEP_NS = SWEEP_NS / 10;
    private static final int VISITS = 64;

    /** Logs are opened in parallel: opening mostly waits for fsync, and the file system can batch several fsyncs. */
    private static final int DISK_THREADS = 4;

    /** An agent that runs the tasks of one kind, and the sleeper of its thread. */
    public record SharedAgent(Agent agent, Sleeper sleeper)
    {
    }

    final Scheduler syncers;
    final Scheduler feeders;
    final ApplierThreads appliers;
    final SnapshotThreads snapshots;
    /** Runs the tasks of {@link io.synod.MachineContext#executor}. Its thread exists only while there are tasks. */
    final ScheduledExecutorService background;
    /** Counts the errors that have not stopped a replica. */
    final AtomicLong errors = new AtomicLong();
    /** Opens, forms, closes and deletes replicas. Has no threads while it is idle. */
    final ThreadPoolExecutor disk;
    private final List<SharedAgent> agents = new ArrayList<>();
    private final int memberId;
    private final NodeEnvironment environment;

    /** Null until the {@link ReplicaManager} starts. */
    volatile WriteAhead writeAhead;
    volatile DiskReserves reserves;

    LogThreads(final NodeContext context)
    {
        memberId = context.node().memberId();
        environment = context.node().environment();
        final SharedSleeper applier = new SharedSleeper();
        appliers =
            new ApplierThreads(applier.scheduler, applier, "synod-logs-applier-" + memberId, context.nodeFaults());
        snapshots = new SnapshotThreads(memberId, environment);
        background = environment.newScheduler("synod-machines-" + memberId);
        feeders = addThread("feeder", () -> reserves == null ? 0 : reserves.refill());
        syncers = addThread("syncer", () -> writeAhead == null ? 0 : writeAhead.work(environment.nanoTime()));
        disk = environment.newPool("synod-logs-disk-" + memberId, DISK_THREADS, context.reports());
    }

    /**
     * Adds the agent for one shared thread. The agent calls {@code afterVisits} after each pass of its scheduler, to
     * complete the work that the tasks have begun.
     */
    private Scheduler addThread(final String role, final IntSupplier afterVisits)
    {
        final SharedSleeper sleeper = new SharedSleeper();
        final Scheduler scheduler = sleeper.scheduler;
        agents.add(new SharedAgent(new Agent()
        {
            @Override
            public int doWork()
            {
                return scheduler.work(environment.nanoTime()) + afterVisits.getAsInt();
            }

            @Override
            public void onClose()
            {
                scheduler.onThreadEnd();
            }

            @Override
            public String roleName()
            {
                return "synod-logs-" + role + "-" + memberId;
            }
        }, sleeper));
        return scheduler;
    }

    /** Lets a thread sleep longer while all its logs are idle. */
    private static final class SharedSleeper extends Sleeper
    {
        private final Scheduler scheduler = new Scheduler(this, AGENT_TICK_NS, SWEEP_NS, VISITS);

        @Override
        public void sleep(final long mostNs)
        {
            super.sleep(scheduler.hasTimers() ? mostNs : LONG_SLEEP_NS);
        }
    }

    /** The shared threads' schedulers, in wake-up order. The syncer is first, because commands wait for its fsync. */
    Scheduler[] schedulers()
    {
        return new Scheduler[]{syncers, appliers.scheduler, feeders};
    }

    /** The threads of the state machines, which the process must start and close. */
    public ApplierThreads appliers()
    {
        return appliers;
    }

    /** The number of errors in all named logs that have not stopped a replica. */
    public long errors()
    {
        return errors.get();
    }

    /** Watches the threads that run the application's code. Call this every 20 ms. */
    public void check()
    {
        final long nowNs = environment.nanoTime();
        appliers.check(nowNs);
        snapshots.check(nowNs);
    }

    /** The agents, in the order in which they must be closed. Each needs a dedicated thread. */
    public List<SharedAgent> agents()
    {
        return List.copyOf(agents);
    }

    /** One iteration of the appliers' thread, on the calling thread and without a watchdog, for the simulator. */
    public int stepAppliers()
    {
        return appliers.scheduler.work(environment.nanoTime());
    }
}
