// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.synod.LogOptions;
import io.synod.spi.ReplicaHost;

/** Records what a state machine asks of its member. */
final class FakeHost implements ReplicaHost
{
    final List<Throwable> errors = new ArrayList<>();
    Runnable optionsListener;
    String alarm;
    int renewals;
    long truncatedThrough;
    long erasedThrough;

    private final Path directory;
    private final History history;
    private final LongSupplier time;

    FakeHost(final Path directory, final History history, final LongSupplier time)
    {
        this.directory = directory;
        this.history = history;
        this.time = time;
    }

    /** Returns tiny limits, so that a few hundred commands reach all of them. */
    static CleanerLimits limits(final Random random)
    {
        return new CleanerLimits(16 << random.nextInt(4), 256 << random.nextInt(4), 2 << random.nextInt(6),
            1 + random.nextInt(8), 100 << random.nextInt(4), 1000, TimeUnit.MILLISECONDS.toNanos(20));
    }

    static LogOptions options(final String... configs)
    {
        LogOptions options = LogOptions.defaults().withMachine(Compaction.KIND);
        for (final String config : configs)
        {
            options = options.withProperty("topic.config." + config.substring(0, config.indexOf('=')),
                config.substring(config.indexOf('=') + 1));
        }
        return options;
    }

    static LogOptions options(final Random random)
    {
        return options("cleanup.policy=" + (random.nextInt(4) < 2 ? "compact,delete" : "compact"),
            random.nextBoolean() ? "retention.ms=800" : "retention.bytes=1500",
            "delete.retention.ms=" + 400 * random.nextInt(3), "min.compaction.lag.ms=" + 500 * (random.nextInt(3) / 2),
            "min.cleanable.dirty.ratio=" + random.nextInt(3) / 4.0, "segment.ms=" + (100 << random.nextInt(6)));
    }

    @Override
    public Path scratchDirectory()
    {
        return directory;
    }

    @Override
    public long timeNs()
    {
        return time.getAsLong();
    }

    @Override
    public void renewSnapshot()
    {
        renewals++;
    }

    @Override
    public void truncateThrough(final long sequence)
    {
        truncatedThrough = Math.max(truncatedThrough, sequence);
        history.onCleaned(sequence, timeNs());
    }

    @Override
    public void eraseThrough(final long sequence)
    {
        erasedThrough = Math.max(erasedThrough, sequence);
    }

    @Override
    public void onOptionsChanged(final Runnable action)
    {
        optionsListener = action;
    }

    @Override
    public void alarm(final String cause)
    {
        alarm = cause;
    }

    @Override
    public void report(final Throwable error)
    {
        errors.add(error);
    }
}
