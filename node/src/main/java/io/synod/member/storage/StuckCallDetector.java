// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Detects that a thread is stuck in application code, and reports where. Thread-safe. */
public final class StuckCallDetector
{
    /** A call that takes this long is reported as stuck. */
    public static final long STUCK_NS = TimeUnit.SECONDS.toNanos(5);

    private final Thread thread;
    private final Supplier<String> what;
    private final Consumer<Throwable> reports;
    private long progress;
    private long progressNs;
    private volatile long stalledNs;
    private boolean isReported;

    /** {@code what} names the code, as in "the state machine". */
    public StuckCallDetector(
        final Thread thread, final String what, final Consumer<Throwable> reports, final long nowNs)
    {
        this(thread, () -> what, reports, nowNs);
    }

    /** For a thread that runs one call after another. {@code what} names the current one. */
    public StuckCallDetector(
        final Thread thread, final Supplier<String> what, final Consumer<Throwable> reports, final long nowNs)
    {
        this.thread = thread;
        this.what = what;
        this.reports = reports;
        progressNs = nowNs;
    }

    /**
     * Checks for progress, and reports the first stall. {@code newProgress} must change whenever the thread makes
     * progress, and be negative while the thread is outside application code.
     */
    public synchronized void check(final long newProgress, final long nowNs)
    {
        if (newProgress != progress || newProgress < 0)
        {
            progress = newProgress;
            progressNs = nowNs;
        }
        stalledNs = nowNs - progressNs;
        if (isStuck() && !isReported)
        {
            isReported = true;
            final StackTraceElement[] stack = thread.getStackTrace();
            final Throwable report = new IllegalStateException(describe(stack));
            report.setStackTrace(stack);
            reports.accept(report);
        }
    }

    /** Whether the last check found the thread stuck. This takes no lock, so the replica thread may call it. */
    public boolean isStuck()
    {
        return stalledNs >= STUCK_NS;
    }

    /** Describes how long the thread has been stuck, and where; null if it is not stuck. */
    public synchronized String stall()
    {
        return isStuck() ? describe(thread.getStackTrace()) : null;
    }

    private String describe(final StackTraceElement[] stack)
    {
        return what.get() + " has not returned for " + TimeUnit.NANOSECONDS.toSeconds(stalledNs) + " s" +
            Arrays.stream(stack).filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*")).findFirst()
                .map(frame -> ", in " + frame).orElse("");
    }
}
