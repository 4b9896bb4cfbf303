// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import io.synod.journal.Durability;
import io.synod.journal.InspectedRecord;
import io.synod.journal.InspectionHandler;
import io.synod.journal.JournalInspection;
import io.synod.journal.MappedJournal;

/**
 * Measures journal recovery at startup, which verifies every checksum. The journal has 1 GiB of ten-command batches,
 * all in the page cache.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 2)
@Measurement(iterations = 5)
@Fork(value = 1, jvmArgsAppend = AverageTimeBenchmark.NO_BOUNDS_CHECKS)
public class RecoveryBenchmark
{
    private static final int COMMANDS = 10;
    private static final int SEGMENT_LENGTH = 1 << 26;
    private static final long JOURNAL_LENGTH = 1L << 30;

    private BenchDirectory directory;

    @Setup
    public void append() throws IOException
    {
        directory = new BenchDirectory();
        final MappedJournal journal = directory.openJournal(SEGMENT_LENGTH, Durability.WRITTEN);
        final SyncerThread syncer = new SyncerThread(journal.syncer());
        try (journal; syncer)
        {
            final BatchAppender appender = new BatchAppender(journal);
            while (appender.append(COMMANDS) < JOURNAL_LENGTH)
            {
                journal.durablePosition();
            }
        }
    }

    @TearDown
    public void delete()
    {
        directory.delete();
    }

    /** Only the scan that recovery performs. */
    @Benchmark
    public long scan()
    {
        try (JournalInspection journal = JournalInspection.open(directory.path().resolve("journal")))
        {
            journal.scan(new IgnoringHandler());
            return journal.tailPosition();
        }
    }

    /** Opens the journal (locks, maps, scans, and syncs any unsynced data), and closes it. */
    @Benchmark
    public long openAndClose()
    {
        try (MappedJournal journal = directory.openJournal(SEGMENT_LENGTH, Durability.WRITTEN))
        {
            return journal.tailPosition();
        }
    }

    /** Ignores all records. */
    private static final class IgnoringHandler implements InspectionHandler
    {
        @Override
        public boolean onRecord(final InspectedRecord record)
        {
            return true;
        }

        @Override
        public boolean onGap(final long position, final long limit)
        {
            return true;
        }
    }
}
