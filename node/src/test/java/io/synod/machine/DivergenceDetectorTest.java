// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One of three members, whose state is another than that of its peers from the first command on. */
final class DivergenceDetectorTest
{
    private static final long[] OF_PEERS = {11, 12, 13};

    private final DigestHistory own = new DigestHistory();
    private final DivergenceDetector judge = new DivergenceDetector(own, 3);

    @Test
    void aSmallHistoryFindsADifferenceAtAnyLength()
    {
        for (final int last : new int[] {1, 3, 4, 255, 256, 257, 2047, 2048, 5000})
        {
            final DigestHistory small = DigestHistory.small();
            final DivergenceDetector smallJudge = new DivergenceDetector(small, 3);
            for (long sequence = 1; sequence <= last; sequence++)
            {
                small.onApplied(sequence, sequence == last ? -1 : sequence);
                smallJudge.onDigests(1, sequence, new long[] {sequence}, 1);
                smallJudge.onDigests(2, sequence, new long[] {sequence}, 1);
            }
            assertEquals(last, smallJudge.judge());
        }
    }

    DivergenceDetectorTest()
    {
        for (int sequence = 1; sequence <= 3; sequence++)
        {
            own.onApplied(sequence, 20 + sequence);
        }
    }

    @Test
    void onePeerIsNoMajority()
    {
        judge.onDigests(0, 3, OF_PEERS, 3);

        assertEquals(DivergenceDetector.NONE, judge.judge());
    }

    @Test
    void stopsByTheFirstCommandThatDiffers()
    {
        judge.onDigests(0, 3, OF_PEERS, 3);
        judge.onDigests(1, 3, OF_PEERS, 3);

        assertEquals(1, judge.judge());
    }

    @Test
    void stopsByALaterCommandIfItMissedTheDigestsOfTheFirst()
    {
        judge.onDigests(0, 3, OF_PEERS, 3);
        judge.onDigests(1, 3, new long[] {12, 13}, 2);

        assertEquals(3, judge.judge());
    }

    @Test
    void comparesFromTheSnapshotOn()
    {
        // given: the digests of the first three commands are those of another state, which a snapshot replaces
        judge.onDigests(0, 3, OF_PEERS, 3);
        assertEquals(DivergenceDetector.NONE, judge.judge());
        own.onRestored(100);

        // when: peers have told digests from before it and behind it
        own.onApplied(101, 1);
        own.onApplied(102, 2);
        judge.onDigests(0, 102, new long[] {98, 99, 100, 1, 2}, 5);
        judge.onDigests(1, 102, new long[] {98, 99, 100, 1, 2}, 5);

        // then
        assertFalse(own.has(100));
        assertTrue(own.has(101));
        assertEquals(DivergenceDetector.NONE, judge.judge());
        assertEquals(DivergenceDetector.NONE, judge.divergedSequence());
        assertEquals(-1, judge.divergedMember());

        // when: this member differs from then on
        own.onApplied(103, 33);
        judge.onDigests(0, 103, new long[] {3}, 1);
        judge.onDigests(1, 103, new long[] {3}, 1);

        // then
        assertEquals(103, judge.judge());
    }
}
