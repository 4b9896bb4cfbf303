// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.spi.ReplicaHost;
import io.synod.support.FieldWriter;

/**
 * The state machine of a compacted partition: a copy of the log in files, from which a cleaner removes the replaced
 * records. Replicas clean independently, so their snapshots differ, and there is no digest.
 */
public final class CompactedMachine implements ReplicatedStateMachine, AutoCloseable
{
    private final Path directory;
    private final Supplier<LogOptions> options;
    private final Cleaner cleaner;
    /** This and {@link #upkeep} are null outside a member. */
    private final ReplicaHost host;
    private final Upkeep upkeep;
    private final LateTimers timers = new LateTimers();
    private volatile CompactedLog log;

    CompactedMachine(
        final Path directory, final Supplier<LogOptions> options, final Cleaner cleaner, final ReplicaHost host)
    {
        this.directory = directory;
        this.options = options;
        this.cleaner = cleaner;
        this.host = host;
        log = new CompactedLog(directory, cleaner, timers);
        upkeep = host == null ? null : new Upkeep(cleaner, host, options, () -> log);
        if (host != null)
        {
            host.onOptionsChanged(upkeep::wake);
        }
    }

    /**
     * Creates an instance that needs no member and no thread, and cleans only in {@link #compact}.
     *
     * @param directory     gets a subdirectory with the files, which {@link #close} deletes. Its parent must exist.
     * @param options       those of the partition.
     * @param firstSequence the sequence of the first command, and the first one that readers may ask for.
     */
    public static CompactedMachine offline(final Path directory, final LogOptions options, final long firstSequence)
    {
        final CompactedMachine machine = new CompactedMachine(directory, () -> options, Cleaner.idle(), null);
        machine.log.startAt(firstSequence);
        return machine;
    }

    @Override
    public void onStart(final Timers newTimers)
    {
        timers.real = newTimers;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        apply(command.sequence(), command.timeNs(), command.buffer(), command.offset(), command.length());
    }

    /** Applies a command as the log has it, with any tag. Sequences must ascend. */
    public void apply(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        log.onCommand(sequence, timeNs, buffer, offset, length);
        wake();
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        log.onTimeout(timerId);
        wake();
    }

    private void wake()
    {
        if (upkeep != null)
        {
            upkeep.wake();
        }
    }

    /** Cleans an {@link #offline} instance as far as its transactions and {@code min.compaction.lag.ms} allow. */
    public void compact(final long nowNs) throws IOException
    {
        if (upkeep != null)
        {
            throw new IllegalStateException("a member's cleaner compacts its partitions");
        }
        final CleanerSettings settings = CleanerSettings.of(options.get());
        final Agenda agenda = new Agenda(settings, cleaner.limits, nowNs);
        log.seal();
        for (Agenda.Plan plan = agenda.plan(log.view(), true); plan != null; plan = agenda.plan(log.view(), true))
        {
            try (Cleaning cleaning = new Cleaning(log, plan, settings, cleaner.limits))
            {
                boolean continues = true;
                while (continues)
                {
                    continues = cleaning.step();
                }
                cleaning.finish(nowNs);
            }
        }
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final FieldReader in = new FieldReader(query.buffer(), query.offset(), query.length());
        final int kind = in.readByte();
        if (kind == CompactedPage.QUERY)
        {
            final FieldWriter page =
                page(in.readLong(), in.readInt(), in.readInt(), in.hasMore() && in.readByte() != 0).write();
            reply.reply(page.buffer(), 0, page.length());
        }
        else
        {
            FieldReader.require(kind == CompactedStatus.QUERY, "a compacted partition does not know this query");
            final byte[] status = status().encode();
            reply.reply(new UnsafeBuffer(status), 0, status.length);
        }
    }

    /** Serves {@link CompactedPage#query}. Throws {@link UncheckedIOException} if a file cannot be read. */
    public CompactedPage page(final long fromSequence, final int fromByte, final int maxBytes)
    {
        return page(fromSequence, fromByte, maxBytes, false);
    }

    private CompactedPage page(
        final long fromSequence, final int fromByte, final int maxBytes, final boolean includesUncommitted)
    {
        try
        {
            return log.read(fromSequence, Math.max(0, fromByte), maxBytes, includesUncommitted);
        }
        catch (final IOException ex)
        {
            throw onReadFailure(log, ex);
        }
    }

    /** As {@link CompactedLog#readSealed}, for any thread. Throws as {@link #page} does. */
    Optional<CompactedPage> sealedPage(final long fromSequence, final int maxBytes)
    {
        final CompactedLog current = log;
        try
        {
            return current.readSealed(fromSequence, maxBytes);
        }
        catch (final IOException ex)
        {
            throw onReadFailure(current, ex);
        }
    }

    private UncheckedIOException onReadFailure(final CompactedLog state, final IOException failure)
    {
        if (failure instanceof DamagedSegmentException damage)
        {
            state.onDamage(damage);
            wake();
        }
        return new UncheckedIOException(failure.getMessage(), failure);
    }

    /** Serves {@link CompactedStatus#query}. */
    public CompactedStatus status()
    {
        return log.status(upkeep == null ? log.problem() : upkeep.problem());
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        // The active segment is now sealed, and may be worth cleaning.
        wake();
        return log.snapshot();
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final CompactedLog restored = new CompactedLog(directory, cleaner, timers);
        CompactedLog unneeded = restored;
        try
        {
            restored.restore(in);
            unneeded = log;
            log = restored;
        }
        finally
        {
            unneeded.close();
            unneeded.files.retire();
        }
        if (host != null)
        {
            // A restart shows truncated commands again if their journal file still exists.
            host.truncateThrough(restored.supersededThrough());
        }
        wake();
    }

    /** Stops the cleaning. On a member, commands may still arrive, and the member deletes the files afterward. */
    @Override
    public void close()
    {
        log.close();
        if (upkeep == null)
        {
            log.files.retire();
        }
        else
        {
            upkeep.close();
        }
    }

    /** Timers that do nothing until {@link #onStart}, which an offline instance may never get. */
    private static final class LateTimers implements Timers
    {
        private Timers real;

        @Override
        public void schedule(final long timerId, final long deadlineNs)
        {
            if (real != null)
            {
                real.schedule(timerId, deadlineNs);
            }
        }

        @Override
        public void cancel(final long timerId)
        {
            if (real != null)
            {
                real.cancel(timerId);
            }
        }
    }
}
