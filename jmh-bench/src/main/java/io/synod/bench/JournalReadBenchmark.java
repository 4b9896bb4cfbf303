// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.IOException;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

import io.synod.journal.Durability;
import io.synod.journal.JournalReader;
import io.synod.journal.MappedJournal;
import io.synod.protocol.Entry;

/** Measures reading the entry of a random slot. The journal has either 1.5 MB, which fits a core's cache, or 150 MB. */
@Fork(value = 1, jvmArgsAppend = AverageTimeBenchmark.NO_BOUNDS_CHECKS)
public class JournalReadBenchmark extends AverageTimeBenchmark
{
    private static final int COMMANDS = 10;
    private static final int SEGMENT_LENGTH = 1 << 28;
    private static final long LCG_MULTIPLIER = 6_364_136_223_846_793_005L;

    @Param({"1000", "100000"})
    private int slots;

    private final Entry entry = new Entry();
    private BenchDirectory directory;
    private MappedJournal journal;
    private JournalReader reader;
    private long random = 1;

    @Setup
    public void append() throws IOException
    {
        directory = new BenchDirectory();
        journal = directory.openJournal(SEGMENT_LENGTH, Durability.WRITTEN);
        final BatchAppender appender = new BatchAppender(journal);
        for (int i = 0; i < slots; i++)
        {
            appender.append(COMMANDS);
        }
        reader = journal.newReader();
    }

    @TearDown
    public void delete()
    {
        journal.close();
        directory.delete();
    }

    @Benchmark
    public long reader()
    {
        return reader.read(nextSlot(), entry) ? firstBytes() : -1;
    }

    @Benchmark
    public long writer()
    {
        return journal.read(nextSlot(), entry) ? firstBytes() : -1;
    }

    private long firstBytes()
    {
        return entry.buffer().getLong(entry.offset());
    }

    private long nextSlot()
    {
        random = random * LCG_MULTIPLIER + 1;
        return 1 + (random >>> 33) % slots;
    }
}
