// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import io.synod.journal.UncachedInput;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.member.Member;
import io.synod.member.metrics.Metric;
import io.synod.support.Daemon;

/**
 * The background scan: a thread that reads the journals and snapshots of all logs of a node, one after the other and at
 * a limited rate, to find damage that no reader meets. It only reads files, and wakes a log only if it finds damage.
 */
public final class DiskScan implements AutoCloseable
{
    /** The first pass begins after this time, or after one interval if that is shorter. */
    private static final long FIRST_PASS_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long STOP_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    /** A shorter read counts as this long, which limits how many small logs are opened per second. */
    private static final int LEAST_READ_LENGTH = 64 << 10;

    /**
     * The options of the scan.
     *
     * @param bytesPerSecond 0 disables the scan.
     * @param intervalNs     the least time from the start of one pass to the start of the next.
     */
    public record Config(long bytesPerSecond, long intervalNs)
    {
    }

    @FunctionalInterface
    private interface Log
    {
        void scan(UncachedInput input) throws IOException;
    }

    private final Config config;
    private final Member main;
    private final ReplicaManager manager;
    private final Consumer<Throwable> reports;
    private final Thread thread;
    private volatile boolean isClosed;
    private long nextReadNs;
    private long scannedBytes;

    /** The manager is null without named logs. */
    DiskScan(
        final Config config,
        final int memberId,
        final Member main,
        final ReplicaManager manager,
        final Consumer<Throwable> reports)
    {
        this.config = config;
        this.main = main;
        this.manager = manager;
        this.reports = reports;
        thread = new Daemon("synod-scan-" + memberId).newThread(this::run);
    }

    void start()
    {
        if (config.bytesPerSecond > 0)
        {
            thread.start();
        }
    }

    private void run()
    {
        long startNs = System.nanoTime() + Math.min(FIRST_PASS_NS, config.intervalNs);
        nextReadNs = startNs;
        while (sleepUntil(startNs))
        {
            startNs = System.nanoTime() + config.intervalNs;
            try (UncachedInput input = new UncachedInput(this::beforeRead))
            {
                boolean isComplete = scan(main::scan, input);
                for (final NamedReplica log : manager == null ? List.<NamedReplica>of() : manager.logs())
                {
                    isComplete &= scan(log::scan, input);
                }
                if (isComplete)
                {
                    main.metrics().set(Metric.SCAN_TIME, System.currentTimeMillis());
                }
            }
        }
    }

    private boolean scan(final Log log, final UncachedInput input)
    {
        try
        {
            if (!isClosed)
            {
                log.scan(input);
            }
            return !isClosed;
        }
        catch (final IOException | RuntimeException | OutOfMemoryError ex)
        {
            if (!isClosed)
            {
                reports.accept(new IOException("the background scan skips a log until its next pass: " + ex, ex));
            }
            return false;
        }
        finally
        {
            input.closeFile();
        }
    }

    private void beforeRead(final int length)
    {
        if (!sleepUntil(nextReadNs))
        {
            throw new CancellationException();
        }
        nextReadNs = System.nanoTime() +
            Math.max(LEAST_READ_LENGTH, length) * TimeUnit.SECONDS.toNanos(1) / config.bytesPerSecond;
        scannedBytes += length;
        main.metrics().set(Metric.BYTES_SCANNED, scannedBytes);
    }

    /** Returns false if the scan was closed. */
    private boolean sleepUntil(final long deadlineNs)
    {
        while (!isClosed && deadlineNs - System.nanoTime() > 0)
        {
            LockSupport.parkNanos(this, deadlineNs - System.nanoTime());
        }
        return !isClosed;
    }

    /** A thread that is stuck on the disk is left behind. It uses no mapping, so the logs can be closed anyway. */
    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        Daemon.join(thread, STOP_TIMEOUT_MS);
    }
}
