// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.synod.simulator.environment.EventQueue;
import io.synod.support.Causes;

/** The virtual time, randomness and outcome of one run of a {@link LogsSimulation}. */
final class VirtualWorld
{
    static final long MS = 1_000_000L;

    /**
     * The settings of a whole run.
     *
     * @param longest the maximum command length in logs with consensus; 0 if logs have no consensus.
     */
    record Settings(boolean hasFaults, int programs, int longest)
    {
    }

    final Settings settings;
    final EventQueue events = new EventQueue();
    final Random random;
    private final Consumer<String> lines;
    private final Consumer<String> faults;
    /** While faults are injected, one in this many delays is long. */
    private final int slowOdds;
    private long faultsUntilNs;
    private Throwable failure;

    VirtualWorld(final long seed, final Settings settings, final Consumer<String> lines, final Consumer<String> faults)
    {
        // Scramble the seed, because consecutive seeds would produce similar first numbers.
        random = new Random(new Random(seed).nextLong() ^ seed * 0x9e3779b97f4a7c15L);
        this.settings = settings;
        this.lines = lines;
        this.faults = faults;
        slowOdds = 4 << random.nextInt(5);
    }

    long nowNs()
    {
        return events.nowNs();
    }

    boolean hasConsensus()
    {
        return settings.longest > 0;
    }

    void after(final long delayNs, final Runnable action)
    {
        events.after(Math.min(delayNs, Long.MAX_VALUE / 2), action);
    }

    long delayNs()
    {
        return between(MS / 50, isFaulty() && random.nextInt(slowOdds) == 0 ? 20 * MS : MS / 2);
    }

    long between(final long least, final long limit)
    {
        return least + (long)(random.nextDouble() * (limit - least));
    }

    <T> T pick(final List<T> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }

    void beginFaultPeriod()
    {
        // The period is twice as long with consensus, because requests take longer.
        faultsUntilNs = nowNs() + between(1_000 * MS, 5_000 * MS) * (hasConsensus() ? 2 : 1);
    }

    boolean isFaultPeriod()
    {
        return nowNs() < faultsUntilNs;
    }

    boolean isFaulty()
    {
        return settings.hasFaults && isFaultPeriod();
    }

    void runUntil(final BooleanSupplier isDone)
    {
        final long limitNs = Math.max(nowNs(), faultsUntilNs) + 180_000 * MS;
        while (failure == null && !isDone.getAsBoolean())
        {
            if (!events.step(limitNs))
            {
                fail(new AssertionError("a program does not finish, although all faults have stopped"));
            }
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
            lines.accept(String.format(Locale.ROOT, "%9.4f s  %s", nowNs() / 1e9, line));
        }
    }

    void fail(final Throwable thrown)
    {
        if (failure == null)
        {
            failure = Causes.unwrap(thrown);
            tell("the run fails: " + failure);
        }
    }

    Throwable failure()
    {
        return failure;
    }
}
