// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import org.agrona.IoUtil;

import io.synod.Listener;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Uses three embedded members and two clients without any care, while they stop and start, and checks each command
 * against what was passed at the call. {@link CarelessWriter} and {@link CarelessReader} make the calls, and {@link
 * CallLedger} checks them. The process exits with 1 at the first wrong result or unexpected exception.
 */
final class CarelessApplication
{
    private static final int MEMBERS = 3;
    private static final int LOGS = MEMBERS + 2;
    private static final int WRITERS = 3;
    private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(8);
    private static final int MIN_CALLS = 1000;
    /** Keeps the journals small on a fast machine. It does not apply to a flood. */
    private static final long BYTES_PER_MS = 10_000;

    /** A member or a client, from its start until it is closed, and beyond. */
    record Handle(String name, OrderedLog log)
    {
    }

    @FunctionalInterface
    interface Action
    {
        void run() throws Exception;
    }

    private static final class OnPurpose extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }

    final CallLedger ledger = new CallLedger();
    final AtomicLong highestRead = new AtomicLong();

    private final Random random;
    private final TestCluster cluster;
    private final AtomicReferenceArray<Handle> logs = new AtomicReferenceArray<>(LOGS);
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong bytes = new AtomicLong();
    /** Callbacks and handlers hold the read lock while they append, so that the round can wait for the last ones. */
    private final ReadWriteLock appending = new ReentrantReadWriteLock();
    private final CountDownLatch over = new CountDownLatch(1);
    private final long startNs;
    private int starts;
    /** The log that the writers flood; null if there is no flood. */
    private volatile Handle flooded;

    private CarelessApplication(final Path directory, final long seed)
    {
        random = new Random(seed);
        cluster = new TestCluster(directory, MEMBERS, id -> new CallLedger.Machine());
        startNs = System.nanoTime();
        for (int i = 0; i < LOGS; i++)
        {
            publish(i);
        }
    }

    /** The arguments are a directory, the first seed, and the number of rounds. */
    public static void main(final String[] args) throws Exception
    {
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> exit(thrown));
        for (int round = 0; round < Integer.parseInt(args[2]); round++)
        {
            final long seed = Long.parseLong(args[1]) + round;
            System.out.println("starting with -Dsynod.seed=" + seed);
            final Path directory = Files.createDirectories(Path.of(args[0]));
            final CarelessApplication application = new CarelessApplication(directory, seed);
            application.run();
            System.out.println("seed " + seed + ": " + application.ledger);
            IoUtil.delete(directory.toFile(), false);
        }
    }

    private static void exit(final Throwable thrown)
    {
        System.out.println("FAILED on the thread " + Thread.currentThread().getName());
        thrown.printStackTrace(System.out);
        Thread.getAllStackTraces().forEach((thread, stack) -> System.out.println(thread + " " + List.of(stack)));
        Runtime.getRuntime().halt(1);
    }

    static void throwOnPurpose()
    {
        throw new OnPurpose();
    }

    /** Runs an action, which may be interrupted, or find its log closed or without a leader. */
    void attempt(final Action action)
    {
        try
        {
            action.run();
        }
        catch (final Throwable ex)
        {
            onThrown(ex);
        }
    }

    void onThrown(final Throwable thrown)
    {
        if (thrown != null && Causes.chainOf(thrown).noneMatch(CarelessApplication::isExpected))
        {
            exit(thrown);
        }
    }

    private static boolean isExpected(final Throwable thrown)
    {
        return thrown instanceof OnPurpose || thrown instanceof InterruptedException ||
            thrown instanceof CancellationException || Causes.hasReason(thrown, Reason.CLOSED) ||
            Causes.hasReason(thrown, Reason.INTERRUPTED) ||
            thrown instanceof SynodException && thrown.getMessage().startsWith("close could not store");
    }

    /** Blocks as a slow application does, but not beyond the end of the round. */
    void block(final long ms) throws InterruptedException
    {
        over.await(ms, TimeUnit.MILLISECONDS);
    }

    private boolean isOver()
    {
        return over.getCount() == 0;
    }

    Handle anyLog(final Random choices)
    {
        return logs.get(choices.nextInt(LOGS));
    }

    void onPassed(final long length)
    {
        bytes.addAndGet(length);
    }

    /** Appends from a callback or a handler, and may wait there for the outcome. */
    void appendOne(final Handle handle, final long seed, final boolean isAwaited)
    {
        attempt(() ->
        {
            final CompletableFuture<?> future;
            appending.readLock().lock();
            try
            {
                future = isOver() ? null : new CarelessWriter(this, "callback " + seed, seed).appendOne(handle);
            }
            finally
            {
                appending.readLock().unlock();
            }
            if (future != null && isAwaited)
            {
                future.handle((result, failure) -> null).get();
            }
        });
    }

    private void run() throws Exception
    {
        for (int i = 0; i < WRITERS; i++)
        {
            final CarelessWriter writer = new CarelessWriter(this, "writer " + i, random.nextLong());
            repeat(() -> write(writer));
        }
        try (CarelessReader reader = new CarelessReader(this, random.nextLong()); cluster)
        {
            repeat(reader::step);
            final int floodAt = 1 + random.nextInt(3);
            for (int step = 0; step < 5 || System.nanoTime() - startNs < ROUND_NS; step++)
            {
                disturb(step == floodAt);
            }
            TestCluster.await(MIN_CALLS + " calls succeed", () ->
            {
                ledger.checkCompleted();
                return ledger.succeeded() >= MIN_CALLS;
            });
            finish();
            for (int i = MEMBERS; i < LOGS; i++)
            {
                attempt(logs.get(i).log::close);
            }
        }
    }

    private void repeat(final Action step)
    {
        final Thread thread = new Thread(() ->
        {
            while (!isOver())
            {
                attempt(step);
            }
        }, "careless-" + threads.size());
        threads.add(thread);
        thread.start();
    }

    private void write(final CarelessWriter writer) throws InterruptedException
    {
        final Handle target = flooded;
        if (target != null)
        {
            writer.flood(target);
        }
        else if (bytes.get() < BYTES_PER_MS * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs))
        {
            writer.step();
        }
        block(1);
    }

    /** Closes a member or a client for a moment. For a flood, closes two members, so that there is no leader. */
    private void disturb(final boolean isFlood) throws InterruptedException
    {
        final int first = random.nextInt(isFlood ? MEMBERS : LOGS);
        final List<Integer> closed = isFlood ? List.of(first, (first + 1) % MEMBERS) : List.of(first);
        pass(random.nextInt(1000));
        closed.forEach(this::closeTwice);
        final int open = random.nextBoolean() ? (first + 2) % MEMBERS : MEMBERS;
        flooded = isFlood ? logs.get(open) : null;
        pass(isFlood ? 1500 : random.nextInt(500));
        flooded = null;
        for (final int index : closed)
        {
            if (index < MEMBERS)
            {
                cluster.start(index);
            }
            publish(index);
        }
    }

    private void closeTwice(final int index)
    {
        final OrderedLog log = logs.get(index).log;
        final CompletableFuture<Void> other =
            CompletableFuture.runAsync(() -> attempt(log::close), task -> new Thread(task).start());
        attempt(log::close);
        other.join();
        if (log instanceof SynodNode node)
        {
            assertNull(node.fault());
            cluster.stop(index);
        }
    }

    private void publish(final int index)
    {
        starts++;
        logs.set(index, index < MEMBERS ? new Handle("member " + index + "/" + starts, cluster.node(index)) :
            new Handle("client " + index + "/" + starts, SynodClient.builder(cluster.members()).connect()));
    }

    /** Lets time pass, interrupts the application's threads, and checks the calls that have completed. */
    private void pass(final long ms) throws InterruptedException
    {
        for (long left = ms; left > 0; left -= 20)
        {
            block(20);
            if (random.nextInt(4) == 0)
            {
                threads.get(random.nextInt(threads.size())).interrupt();
            }
            ledger.checkCompleted();
        }
    }

    /** Every call must return, every future must complete, and every member must have the same whole log. */
    private void finish() throws Exception
    {
        over.countDown();
        for (final Thread thread : threads)
        {
            thread.join(Bus.LONG.toMillis());
            assertTrue(!thread.isAlive(), thread + " is stuck");
        }
        final Lock noAppends = appending.writeLock();
        assertTrue(noAppends.tryLock(Bus.LONG.toSeconds(), TimeUnit.SECONDS), "a callback is stuck");
        noAppends.unlock();
        TestCluster.await("all futures complete", ledger::checkCompleted);

        final long end = Bus.get(cluster.node(0).endSequence());
        for (int id = 0; id < MEMBERS; id++)
        {
            try (Listener listener = cluster.node(id).listen(Start.sequence(1),
                (sequence, timeNs, sessionId, buffer, offset, length) ->
                attempt(() -> ledger.agree(sequence, CallLedger.fingerprint(buffer, offset, length)))))
            {
                assertTrue(listener.awaitHandled(end - 1, Bus.LONG));
            }
            assertNull(cluster.node(id).fault());
        }
        ledger.checkLog();
    }
}
