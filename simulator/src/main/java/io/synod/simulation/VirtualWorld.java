// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.Comparator;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The time, the chance and the verdict of one run of a {@link LogsSimulation}. */
final class VirtualWorld
{
    static final long MS = 1_000_000L;

    private record Due(long timeNs, long order, Runnable action)
    {
    }

    final Random random;
    private final PriorityQueue<Due> events =
        new PriorityQueue<>(Comparator.comparingLong(Due::timeNs).thenComparingLong(Due::order));
    private final Consumer<String> lines;
    private final Consumer<String> faults;
    /** One in so many delays is long. */
    private final int slowOdds;
    private long nowNs;
    private long order;
    private long faultsUntilNs;
    private boolean hasFaults;
    private Throwable failure;

    VirtualWorld(final long seed, final Consumer<String> lines, final Consumer<String> faults)
    {
        // The first numbers of neighboring seeds would be alike.
        random = new Random(new Random(seed).nextLong() ^ seed * 0x9e3779b97f4a7c15L);
        this.lines = lines;
        this.faults = faults;
        slowOdds = 4 << random.nextInt(5);
    }

    long nowNs()
    {
        return nowNs;
    }

    void after(final long delayNs, final Runnable action)
    {
        events.add(new Due(nowNs + Math.min(delayNs, Long.MAX_VALUE / 2), order++, action));
    }

    /** Draws the time that a message or a write takes. */
    long delayNs()
    {
        return between(MS / 50, isFaulty() && random.nextInt(slowOdds) == 0 ? 20 * MS : MS / 2);
    }

    long between(final long least, final long limit)
    {
        return least + (long)(random.nextDouble() * (limit - least));
    }

    void beginFaultPeriod(final boolean newHasFaults)
    {
        hasFaults = newHasFaults;
        faultsUntilNs = nowNs + between(1_000 * MS, 5_000 * MS);
    }

    boolean isFaultPeriod()
    {
        return nowNs < faultsUntilNs;
    }

    boolean isFaulty()
    {
        return hasFaults && isFaultPeriod();
    }

    void runUntil(final BooleanSupplier isDone)
    {
        final long limitNs = Math.max(nowNs, faultsUntilNs) + 180_000 * MS;
        while (failure == null && !isDone.getAsBoolean())
        {
            final Due next = events.poll();
            if (next == null || next.timeNs > limitNs)
            {
                fail(new AssertionError("a program does not finish, although all faults have stopped"));
                return;
            }
            nowNs = next.timeNs;
            next.action.run();
        }
    }

    void onFault(final String kind, final Object victim)
    {
        faults.accept(kind);
        tell(kind + ": " + victim);
    }

    void tell(final String line)
    {
        if (lines != null)
        {
            lines.accept(String.format(Locale.ROOT, "%9.4f s  %s", nowNs / 1e9, line));
        }
    }

    void fail(final Throwable thrown)
    {
        if (failure == null)
        {
            failure = thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
            tell("the run fails: " + failure);
        }
    }

    Throwable failure()
    {
        return failure;
    }
}
