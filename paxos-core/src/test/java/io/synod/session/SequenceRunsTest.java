// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SequenceRunsTest
{
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 16, 256})
    void agreesWithAListOfAllSequences(final int cells)
    {
        final Random random = new Random(cells);
        final SequenceRuns runs = new SequenceRuns(Math.min(cells, 4), cells);
        final List<Long> all = new ArrayList<>(List.of(0L));
        long sequence = 1;
        for (int step = 0; step < 5000; step++)
        {
            sequence += random.nextInt(3);
            final int count = 1 + random.nextInt(random.nextBoolean() ? 2 : 20);
            runs.add(sequence, count);
            for (int i = 0; i < count; i++)
            {
                all.add(sequence++);
            }
            final int last = all.size() - 1;
            assertEquals(last, runs.lastRequestId());
            assertTrue(runs.firstRequestId() <= Math.max(1, last - cells + 1));
            assertEquals(0, runs.sequenceOf(runs.firstRequestId() - 1));
            final int requestId = random.nextInt((int)runs.firstRequestId(), last + 1);
            assertEquals(all.get(requestId), runs.sequenceOf(requestId));
            final int end = requestId + (int)runs.restOfRun(requestId);
            assertEquals(all.get(requestId) + end - 1 - requestId, all.get(end - 1));
            assertTrue(end > last || all.get(end) != all.get(end - 1) + 1);
        }
    }

    @Test
    void retainsWhatItPromisesEvenIfNoRequestsFormARun()
    {
        final SequenceRuns runs = new SequenceRuns(8, 8);
        runs.add(1, 1);
        runs.add(10, 1000);
        assertFalse(runs.retains(500, 7));
        assertTrue(runs.retains(500, 6));

        for (int i = 0; i < 6; i++)
        {
            runs.add(2000 + 2 * i, 1);
        }
        assertEquals(508, runs.sequenceOf(500));

        runs.add(3000, 1);
        assertEquals(0, runs.sequenceOf(500));
        assertFalse(runs.retains(500, 0));
    }
}
