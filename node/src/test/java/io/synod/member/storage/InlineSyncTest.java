// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class InlineSyncTest
{
    private long nowNs = Long.MAX_VALUE - 100;
    private long forceNs = 1000;
    private boolean isSyncerAtWork;
    private int count;
    private int wakes;
    private final InlineSync forces = new InlineSync(this::tryForce, () -> wakes++, () -> nowNs);

    private boolean tryForce()
    {
        if (!isSyncerAtWork)
        {
            count++;
            nowNs += forceNs;
        }
        return !isSyncerAtWork;
    }

    @Test
    void forcesOnlyWhenThereIsNothingElseToDo()
    {
        assertFalse(forces.work(false, false, false));
        assertTrue(forces.work(false, true, false));
        assertEquals(1, count);
        assertEquals(0, wakes, "the syncer would only be in the way");
    }

    @Test
    void wakesTheSyncerIfThereIsAlwaysSomethingElseToDo()
    {
        assertFalse(forces.work(false, false, false));
        assertFalse(forces.work(false, false, false));
        assertEquals(1, wakes);

        assertFalse(forces.work(true, false, false));
        assertFalse(forces.work(false, false, false));
        assertEquals(1, wakes, "these records are new");
        assertEquals(0, count);
    }

    @Test
    void wakesTheSyncerIfItIsStillAtWork()
    {
        isSyncerAtWork = true;
        assertFalse(forces.work(false, true, false));
        assertFalse(forces.work(false, true, false));
        assertEquals(1, wakes, "it may have looked before the newest records came");
    }

    @Test
    void aLeaderThatNeedsVotesLeavesItToTheSyncerAtOnce()
    {
        assertFalse(forces.work(false, true, true));
        assertEquals(1, wakes);
        assertFalse(forces.work(true, true, true));
        assertEquals(1, wakes, "all is forced");
        assertEquals(0, count);
    }

    @Test
    void leavesOverlappingEntriesToTheSyncerForAWhile()
    {
        forces.onOverlap();
        nowNs += InlineSync.OVERLAP_NS - 1;
        assertFalse(forces.work(false, true, false));
        assertEquals(1, wakes);

        nowNs++;
        assertTrue(forces.work(false, true, false));
    }

    @Test
    void anOverlapDoesNotShortenThePauseForASlowDisk()
    {
        forceNs = InlineSync.SLOW_NS;
        assertTrue(forces.work(false, true, false));

        forces.onOverlap();
        nowNs += InlineSync.PAUSE_NS - 1;

        assertFalse(forces.work(false, true, false));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "3, 18", "18, 600", "1000000, 600"})
    void leavesASlowDiskToTheSyncerForAWhile(final long times, final long seconds)
    {
        forceNs = times * InlineSync.SLOW_NS;
        assertTrue(forces.work(false, true, false));

        nowNs += TimeUnit.SECONDS.toNanos(seconds) - 1;
        assertFalse(forces.work(false, true, false));
        assertEquals(1, wakes);

        nowNs++;
        forceNs = InlineSync.SLOW_NS - 1;
        assertTrue(forces.work(false, true, false));
        assertTrue(forces.work(false, true, false), "it is fast again");
        assertEquals(1, wakes);
    }
}
