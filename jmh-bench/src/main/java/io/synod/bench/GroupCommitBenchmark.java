// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import io.synod.journal.Durability;
import io.synod.journal.MappedJournal;

/**
 * Measures group commit at durability FLUSHED, with appenders that each wait until their command is durable. Because
 * disk speed fluctuates, the measurement alternates with a baseline in which one thread writes and syncs the same bytes
 * to a plain file. The results are the counters in {@link Done}; JMH's own score only counts calls of {@link #commit}.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 7, time = 2)
@Fork(value = 1, jvmArgsAppend = AverageTimeBenchmark.NO_BOUNDS_CHECKS)
public class GroupCommitBenchmark
{
    private static final int SEGMENT_LENGTH = 1 << 28;
    private static final int PLAIN_LENGTH = 1 << 26;
    private static final int RECORD_LENGTH = 240;
    private static final int FORCES_PER_ROUND = 200;

    /** The counts of one iteration. Journal and baseline are timed separately, because JMH's time covers both. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Done
    {
        private long forces;
        private long commands;
        private long journalNs;
        private long plainForces;
        private long plainNs;

        /** Resets the counts, because JMH reuses this object for all iterations. */
        @Setup(Level.Iteration)
        public void reset()
        {
            forces = 0;
            commands = 0;
            journalNs = 0;
            plainForces = 0;
            plainNs = 0;
        }

        public double forcesPerSecond()
        {
            return forces * 1e9 / journalNs;
        }

        public double commandsPerSecond()
        {
            return commands * 1e9 / journalNs;
        }

        public double plainForcesPerSecond()
        {
            return plainForces * 1e9 / plainNs;
        }

        public double percentOfPlain()
        {
            return 100 * forcesPerSecond() / plainForcesPerSecond();
        }
    }

    /** The number of appenders, each with one command in flight. */
    @Param({"1", "10", "100"})
    private int appenders;

    /** Whether the appending thread also syncs, instead of a separate syncer thread. */
    @Param({"false", "true"})
    private boolean oneThread;

    private BenchDirectory directory;
    private MappedJournal journal;
    private BatchAppender appender;
    private long[] ends;
    private FileChannel plain;
    private ByteBuffer record;
    private long plainPosition;

    @Setup(Level.Iteration)
    public void open() throws IOException
    {
        directory = new BenchDirectory();
        journal = directory.openJournal(SEGMENT_LENGTH, Durability.FLUSHED);
        appender = new BatchAppender(journal);
        ends = new long[appenders];
        // Create the next segment first, so that only fsyncs are measured.
        while (journal.syncer().doWork(0) > 0)
        {
            journal.durablePosition();
        }
        plain = directory.makeFilled("plain", PLAIN_LENGTH, BenchDirectory.PIECE_LENGTH);
        plainPosition = 0;
        record = ByteBuffer.allocateDirect(RECORD_LENGTH * appenders);
    }

    @TearDown(Level.Iteration)
    public void delete() throws IOException
    {
        journal.close();
        plain.close();
        directory.delete();
    }

    /** Runs a round of appends and fsyncs on the journal, then writes and syncs as much to the plain file. */
    @Benchmark
    public long commit(final Done done) throws IOException
    {
        final SyncerThread syncer = oneThread ? null : new SyncerThread(journal.syncer());
        final long before = journal.durablePosition();
        appendForIdleAppenders(Long.MAX_VALUE);
        long position = awaitForce(before);
        final long fromNs = System.nanoTime();
        long commands = 0;
        for (int i = 0; i < FORCES_PER_ROUND; i++)
        {
            commands += appendForIdleAppenders(position);
            position = awaitForce(position);
        }
        done.journalNs += System.nanoTime() - fromNs;
        done.forces += FORCES_PER_ROUND;
        done.commands += commands;
        if (syncer != null)
        {
            // Stop the syncer, so that it does not keep polling while the plain file is measured.
            syncer.close();
        }
        forcePlain((int)(RECORD_LENGTH * commands / FORCES_PER_ROUND), done);
        return position;
    }

    private long awaitForce(final long position)
    {
        long now = journal.durablePosition();
        while (now == position)
        {
            if (oneThread)
            {
                journal.syncer().doWork(0);
            }
            else
            {
                YieldingIdleStrategy.INSTANCE.idle();
            }
            now = journal.durablePosition();
        }
        return now;
    }

    private int appendForIdleAppenders(final long durablePosition)
    {
        int commands = 0;
        for (int i = 0; i < appenders; i++)
        {
            if (ends[i] <= durablePosition)
            {
                ends[i] = appender.append(1);
                commands++;
            }
        }
        return commands;
    }

    private void forcePlain(final int length, final Done done) throws IOException
    {
        final long fromNs = System.nanoTime();
        for (int i = 0; i < FORCES_PER_ROUND; i++)
        {
            if (plainPosition + length > PLAIN_LENGTH)
            {
                plainPosition = 0;
            }
            plainPosition += plain.write(record.clear().limit(length), plainPosition);
            plain.force(false);
        }
        done.plainNs += System.nanoTime() - fromNs;
        done.plainForces += FORCES_PER_ROUND;
    }
}
