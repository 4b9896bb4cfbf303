// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.MemberSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Member 2 of three, whose state is another than that of its peers from the first command on. */
final class DivergenceDetectorTest
{
    private static final long[] OF_PEERS = {11, 12, 13};
    private static final long[] OWN = {21, 22, 23};

    private final DigestHistory own = new DigestHistory();
    private final DivergenceDetector detector = detectorOf(own);

    DivergenceDetectorTest()
    {
        for (int sequence = 1; sequence <= 3; sequence++)
        {
            own.onApplied(sequence, OWN[sequence - 1]);
        }
    }

    private static DivergenceDetector detectorOf(final DigestHistory history)
    {
        final DivergenceDetector detector = new DivergenceDetector(history);
        detector.members(MemberSet.ofFirst(3));
        detector.compareFrom(1);
        return detector;
    }

    private long outvotedAt()
    {
        detector.compareCommands();
        detector.compareSamples();
        return detector.outvotedAt();
    }

    @Test
    void aSmallHistoryFindsADifferenceAtAnyLength()
    {
        for (final int last : new int[] {1, 3, 4, 255, 256, 257, 2047, 2048, 5000})
        {
            final DigestHistory small = DigestHistory.small();
            final DivergenceDetector smallDetector = detectorOf(small);
            for (long sequence = 1; sequence <= last; sequence++)
            {
                small.onApplied(sequence, sequence == last ? -1 : sequence);
                smallDetector.onDigests(0, sequence, new long[] {sequence}, 1);
                smallDetector.onDigests(1, sequence, new long[] {sequence}, 1);
            }
            smallDetector.compareCommands();
            assertEquals(last, smallDetector.outvotedAt());
        }
    }

    @Test
    void onePeerIsNoMajorityButIsReported()
    {
        detector.onDigests(0, 3, OF_PEERS, 3);

        assertEquals(DivergenceDetector.NONE, outvotedAt());
        assertEquals(new Divergence(MemberSet.of(0), 1, false), detector.divergence());
    }

    @Test
    void aPeerThatAgreesMakesAMajority()
    {
        detector.onDigests(0, 3, OF_PEERS, 3);
        detector.onDigests(1, 3, OWN, 3);

        assertEquals(DivergenceDetector.NONE, outvotedAt());
        assertEquals(new Divergence(MemberSet.of(0), 1, true), detector.divergence());
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10})
    void anAgreementFromBeforeATimerOrAQueryMakesNoMajority(final int slot)
    {
        own.samples().at(9, 3).put(1, 100);
        detector.onSample(1, 7, 9, 3, 1, 100);
        detector.compareSamples();

        own.samples().at(slot, 3).put(1, 101);
        if (slot == 9)
        {
            detector.forgetSamples();
        }
        detector.onSample(0, 7, slot, 3, 1, 102);
        detector.compareSamples();
        assertEquals(new Divergence(MemberSet.of(0), 3, false), detector.divergence());

        detector.onSample(1, 7, slot, 3, 1, 101);
        detector.compareSamples();
        assertEquals(new Divergence(MemberSet.of(0), 3, true), detector.divergence());
    }

    @Test
    void namesTheCommandAlthoughOnlyOnePeerHasSentItsDigest()
    {
        own.samples().at(9, 3).put(1, 23);
        detector.onSample(0, 7, 9, 3, 1, 13);
        detector.onSample(1, 7, 9, 3, 1, 13);
        detector.onDigests(0, 3, new long[] {21, 12, 13}, 3);

        assertEquals(2, outvotedAt());
    }

    @Test
    void doesNotNameTheCommandAtWhichAPeerOutsideTheMajorityDiverged()
    {
        detector.members(MemberSet.ofFirst(5));
        detector.onDigests(0, 3, OF_PEERS, 3);
        for (final int peer : new int[] {1, 3, 4})
        {
            detector.onDigests(peer, 3, new long[] {21, 22, 33}, 3);
        }

        assertEquals(3, outvotedAt());
    }

    @Test
    void stopsByTheFirstCommandThatDiffers()
    {
        detector.onDigests(0, 3, OF_PEERS, 3);
        detector.onDigests(1, 3, OF_PEERS, 3);

        assertEquals(1, outvotedAt());
    }

    @Test
    void stopsByALaterCommandIfItMissedTheDigestsOfTheFirst()
    {
        detector.onDigests(0, 3, new long[] {12, 13}, 2);
        detector.onDigests(1, 3, new long[] {12, 13}, 2);

        assertEquals(2, outvotedAt());
    }

    @Test
    void comparesDigestsThatArrivedBeforeTheirCommandsWereApplied()
    {
        detector.onDigests(0, 4, new long[] {14}, 1);
        detector.onDigests(1, 4, new long[] {14}, 1);
        assertEquals(DivergenceDetector.NONE, outvotedAt());

        own.onApplied(4, 24);

        assertEquals(4, outvotedAt());
    }

    @Test
    void aPeerThatHasNotHashedTheStateBacksNeitherSide()
    {
        own.samples().at(9, 3).put(0, 100);
        own.samples().at(9, 3).put(5, 500);
        detector.onSample(0, 7, 9, 3, 0, 100);
        detector.onSample(1, 7, 9, 3, 0, 100);
        detector.onSample(1, 7, 9, 3, 5, 501);
        detector.compareSamples();
        assertEquals(new Divergence(MemberSet.of(1), 3, false), detector.divergence());
    }

    @Test
    void aFormerMemberIsForgotten()
    {
        detector.onDigests(0, 3, OF_PEERS, 3);
        detector.compareCommands();

        detector.members(MemberSet.of(1) | MemberSet.of(2));

        assertNull(detector.divergence());
    }

    @Test
    void samplesAreComparedOnlyInThePartsThatBothHave()
    {
        own.samples().at(9, 3).put(1, 100);
        for (int peer = 0; peer < 2; peer++)
        {
            detector.onSample(peer, 7, 9, 3, 1, 100);
            detector.onSample(peer, 7, 9, 3, 2, 200);
        }
        assertEquals(DivergenceDetector.NONE, outvotedAt());
        assertEquals(2, detector.agreeingFrom(9));

        own.samples().at(9, 3).put(2, 201);

        assertEquals(3, outvotedAt());
    }

    @Test
    void comparesFromTheSnapshotOn()
    {
        // given: the digests of the first three commands are those of another state, which a snapshot replaces
        detector.onDigests(0, 3, OF_PEERS, 3);
        assertEquals(DivergenceDetector.NONE, outvotedAt());
        own.onRestored(100);
        detector.onRestored();

        // when: peers have sent digests from before it and after it
        own.onApplied(101, 1);
        own.onApplied(102, 2);
        detector.onDigests(0, 102, new long[] {98, 99, 100, 1, 2}, 5);
        detector.onDigests(1, 102, new long[] {98, 99, 100, 1, 2}, 5);

        // then
        assertFalse(own.has(100));
        assertTrue(own.has(101));
        assertEquals(DivergenceDetector.NONE, outvotedAt());
        assertNull(detector.divergence());

        // when: this member differs from then on
        own.onApplied(103, 33);
        detector.onDigests(0, 103, new long[] {3}, 1);
        detector.onDigests(1, 103, new long[] {3}, 1);

        // then
        assertEquals(103, outvotedAt());
    }
}
