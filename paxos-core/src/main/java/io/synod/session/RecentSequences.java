// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static io.synod.protocol.ProducerDescriptor.MAX_RUNS;
import static io.synod.protocol.ProducerDescriptor.RUN_LENGTH;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Maps the numbers of a producer's latest commands to their sequences in the log, and keeps the last number. The
 * mapping is stored as runs: ranges of commands with consecutive numbers and consecutive sequences. The commands of one
 * atomic append have consecutive sequences, so they need at most one run.
 */
public final class RecentSequences
{
    /** The sequence of a command that is in no run. */
    public static final long UNKNOWN = 0;

    private final long[] firstNumbers = new long[MAX_RUNS];
    private final long[] firstSequences = new long[MAX_RUNS];
    private int runCount;
    private long lastNumber;

    public RecentSequences(final long lastNumber)
    {
        this.lastNumber = lastNumber;
    }

    public RecentSequences copy()
    {
        final RecentSequences copy = new RecentSequences(lastNumber);
        System.arraycopy(firstNumbers, 0, copy.firstNumbers, 0, runCount);
        System.arraycopy(firstSequences, 0, copy.firstSequences, 0, runCount);
        copy.runCount = runCount;
        return copy;
    }

    public long lastNumber()
    {
        return lastNumber;
    }

    /** Adds the producer's next command. If its sequence is {@link #UNKNOWN}, all earlier sequences are forgotten. */
    public void add(final long sequence)
    {
        lastNumber++;
        if (sequence == UNKNOWN)
        {
            runCount = 0;
        }
        else if (runCount == 0 || sequenceIn(runCount - 1, lastNumber) != sequence)
        {
            addRun(lastNumber, sequence);
        }
    }

    /** Adds commands whose sequences are unknown. */
    void skip(final long count)
    {
        lastNumber += count;
        runCount = count == 0 ? runCount : 0;
    }

    private void addRun(final long firstNumber, final long firstSequence)
    {
        if (runCount == MAX_RUNS)
        {
            runCount--;
            System.arraycopy(firstNumbers, 1, firstNumbers, 0, runCount);
            System.arraycopy(firstSequences, 1, firstSequences, 0, runCount);
        }
        firstNumbers[runCount] = firstNumber;
        firstSequences[runCount] = firstSequence;
        runCount++;
    }

    /** Returns a command's sequence, or {@link #UNKNOWN}. The number must not exceed {@link #lastNumber}. */
    public long sequenceOf(final long number)
    {
        int run = runCount - 1;
        while (run >= 0 && firstNumbers[run] > number)
        {
            run--;
        }
        return run < 0 ? UNKNOWN : sequenceIn(run, number);
    }

    private long sequenceIn(final int run, final long number)
    {
        return firstSequences[run] + number - firstNumbers[run];
    }

    int runCount()
    {
        return runCount;
    }

    void putRuns(final MutableDirectBuffer buffer, final int offset)
    {
        for (int run = 0; run < runCount; run++)
        {
            buffer.putLong(offset + run * RUN_LENGTH, firstNumbers[run], LITTLE_ENDIAN);
            buffer.putLong(offset + run * RUN_LENGTH + Long.BYTES, firstSequences[run], LITTLE_ENDIAN);
        }
    }

    static RecentSequences read(final long lastNumber, final DirectBuffer buffer, final int offset, final int count)
    {
        final RecentSequences recent = new RecentSequences(lastNumber);
        for (int at = offset; at < offset + count * RUN_LENGTH; at += RUN_LENGTH)
        {
            recent.addRun(buffer.getLong(at, LITTLE_ENDIAN), buffer.getLong(at + Long.BYTES, LITTLE_ENDIAN));
        }
        return recent;
    }

    @Override
    public String toString()
    {
        final StringBuilder runs = new StringBuilder("through ").append(lastNumber);
        for (int run = 0; run < runCount; run++)
        {
            runs.append(", ").append(firstNumbers[run]).append(" at ").append(firstSequences[run]);
        }
        return runs.toString();
    }
}
