// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import io.synod.node.SynodClient;
import io.synod.store.Store;

/**
 * The main class of a process that takes a lock again and again, and takes part in an election all the time. It prints
 * what it believes, as {@link Beliefs} reads it, and ends when its input does.
 */
final class LockClient implements ElectionListener
{
    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final long WORK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private HeldLock leadership;

    private LockClient()
    {
    }

    /** Runs a client. The argument lists the members of the cluster. */
    public static void main(final String[] args) throws IOException, InterruptedException
    {
        try (SynodClient client = SynodClient.builder(args[0]).connect();
            Store store = Store.on(client).sharedLeaseTtl(LEASE))
        {
            final Candidate candidate = LeaderElection.of(store, "one").run("a client", new LockClient());
            final Thread worker = new Thread(() -> work(DistributedLock.of(store, "one")), "worker");
            worker.setDaemon(true);
            worker.start();
            while (System.in.read() >= 0)
            {
                // Nothing is said: the end of the input is what counts.
            }
            worker.interrupt();
            worker.join();
            candidate.close();
        }
    }

    private static void work(final Acquirable lock)
    {
        while (!Thread.currentThread().isInterrupted())
        {
            try (HeldLock held = lock.acquire())
            {
                final IdleStrategy idle = new SleepingMillisIdleStrategy(2);
                final long startNs = System.nanoTime();
                while (looksHeld(Beliefs.LOCK, held) && System.nanoTime() - startNs < WORK_NS)
                {
                    idle.idle();
                }
                tell(Beliefs.LOCK, held, Beliefs.OVER, System.nanoTime());
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
            catch (final RuntimeException ex)
            {
                // It was not there yet, and may come the next time.
                System.out.println("no lock: " + ex);
            }
        }
    }

    /** The clock is read first: so the lock was held at that time, however long this process stands still here. */
    private static boolean looksHeld(final String what, final HeldLock held)
    {
        final long nowNs = System.nanoTime();
        final boolean isHeld = held.isHeld();
        if (isHeld)
        {
            tell(what, held, Beliefs.HAS, nowNs);
        }
        return isHeld;
    }

    private static void tell(final String what, final HeldLock held, final String state, final long timeNs)
    {
        System.out.println(what + " " + held.fencingToken() + " " + state + " " + timeNs + " ns");
    }

    @Override
    public void onElected(final HeldLock newLeadership)
    {
        leadership = newLeadership;
        final IdleStrategy idle = new SleepingMillisIdleStrategy(20);
        while (looksHeld(Beliefs.LEADER, leadership))
        {
            idle.idle();
        }
    }

    @Override
    public void onLost()
    {
        tell(Beliefs.LEADER, leadership, Beliefs.OVER, System.nanoTime());
    }
}
