// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.journal.WriteAhead;
import io.synod.member.MemberConfig;
import io.synod.transport.aeron.Daemon;
import io.synod.transport.aeron.Sleeper;

/** The threads that all named logs of a node share. The process runs the agents. */
public final class LogThreads
{
    private static final long AGENT_TICK_NS = 4_000_000L;
    private static final long SWEEP_NS = 1_000_000_000L;
    private static final long LONG_SLEEP_NS = SWEEP_NS / 10;
    private static final int VISITS = 64;

    /** Opening a log mostly waits for fsync, and the file system can commit several at once. */
    private static final int DISK_THREADS = 4;
    private static final long DISK_THREAD_IDLE_S = 2;

    /** An agent that runs the tasks of one kind, and the sleeper of its thread. */
    public record SharedAgent(Agent agent, Sleeper sleeper)
    {
    }

    final Scheduler syncers;
    final Scheduler feeders;
    final Scheduler appliers;
    /** Opens, forms, closes and deletes replicas. Has no threads while it is idle. */
    final ThreadPoolExecutor disk;
    private final List<SharedAgent> agents = new ArrayList<>();
    private final NanoClock clock = SystemNanoClock.INSTANCE;
    private final int memberId;

    /** Null until the host starts. */
    volatile WriteAhead writeAhead;

    LogThreads(final MemberConfig node)
    {
        memberId = node.memberId();
        appliers = addThread("applier", () -> 0);
        feeders = addThread("feeder", () -> 0);
        syncers = addThread("syncer", () -> writeAhead == null ? 0 : writeAhead.work());
        disk = new ThreadPoolExecutor(DISK_THREADS, DISK_THREADS, DISK_THREAD_IDLE_S, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), new Daemon("synod-logs-disk-" + memberId),
            // When the node closes, it closes all logs itself.
            new ThreadPoolExecutor.DiscardPolicy());
        disk.allowCoreThreadTimeOut(true);
    }

    /** {@code afterVisits} completes the work of the tasks that were just visited. */
    private Scheduler addThread(final String role, final IntSupplier afterVisits)
    {
        final SharedSleeper sleeper = new SharedSleeper();
        final Scheduler scheduler = sleeper.scheduler;
        agents.add(new SharedAgent(new Agent()
        {
            @Override
            public int doWork()
            {
                return scheduler.work(clock.nanoTime()) + afterVisits.getAsInt();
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

    /** The agents, each for a thread of its own, in the order in which they must be closed. */
    public List<SharedAgent> agents()
    {
        return List.copyOf(agents);
    }
}
