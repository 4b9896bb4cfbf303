// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.synod.LogProducer;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A batch of four groups of ten records, in a log whose leader may accept less. */
public final class LongBatchesTest
{
    private static final Batch BATCH = new Batch(
        7, (short)0, 0, Collections.nCopies(4, Collections.nCopies(10, new byte[1])), List.of(), 1, -1, true, true);

    private final LongBatches batches = new LongBatches(this::append);
    /** The sequence of each of the producer's records. */
    private final List<Long> sequences = new ArrayList<>();
    /** The number of commands in each append, negative if it has failed. */
    private final List<Integer> appends = new ArrayList<>();
    private int maxCommands = 40;
    private Reason rejection = Reason.TOO_LONG;
    private long end = 1;

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(LongBatchesTest.class);
    }

    private CompletableFuture<Long> append(final long number, final List<byte[]> commands)
    {
        if (commands.size() > maxCommands)
        {
            appends.add(-commands.size());
            return CompletableFuture.failedFuture(new SynodException(rejection, "rejected"));
        }
        if (number + commands.size() - 1 > sequences.size())
        {
            assertEquals(sequences.size() + 1, number);
            appends.add(commands.size());
            store(commands.size());
        }
        return CompletableFuture.completedFuture(sequences.get((int)number - 1));
    }

    private void store(final int count)
    {
        for (int index = 0; index < count; index++)
        {
            sequences.add(end++);
        }
    }

    private long send(final long firstNumber)
    {
        return batches.append(BATCH, firstNumber, sequences.size() + 1L, true).join();
    }

    @Test
    void aBatchIsOneAppendAndItsResendIsNone()
    {
        assertEquals(List.of(1L, 1L), List.of(send(1), send(1)));
        assertEquals(List.of(40), appends);
    }

    @Test
    void aLeaderWithALowerLimitRejectsOnlyTheFirstBatchOfATransaction()
    {
        maxCommands = 20;
        assertEquals(List.of(1L, 41L), List.of(send(1), send(41)));
        assertEquals(List.of(-40, 20, 20, 20, 20), appends);
    }

    @Test
    void outsideATransactionNoBatchIsDivided()
    {
        maxCommands = 20;
        assertTrue(batches.append(BATCH, 1, 1, false).isCompletedExceptionally());
        assertEquals(List.of(), sequences);
    }

    @Test
    void noOtherFailureDividesABatch()
    {
        maxCommands = 20;
        rejection = Reason.UNKNOWN_OUTCOME;
        assertTrue(batches.append(BATCH, 1, 1, true).isCompletedExceptionally());
    }

    @Test
    void aBatchAboveTheLimitIsRejectedUnlessItHasBegun()
    {
        final int length = 40 * 32;

        assertTrue(LongBatches.isTooLong(BATCH, 1, 1, length - 1));
        assertFalse(LongBatches.isTooLong(BATCH, 1, 1, length));
        assertFalse(LongBatches.isTooLong(BATCH, 1, 2, length - 1));
    }

    @Test
    void aResendAddsTheRest()
    {
        store(13);
        assertEquals(1, send(1));
        assertEquals(List.of(27), appends);
    }

    @Test
    void recordsThatAreNotContiguousHaveNoSequence()
    {
        store(13);
        end++;
        assertEquals(LogProducer.UNKNOWN_SEQUENCE, send(1));
        assertEquals(LogProducer.UNKNOWN_SEQUENCE, send(1));
    }
}
