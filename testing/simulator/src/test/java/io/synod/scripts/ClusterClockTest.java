// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.clock.ClusterClock;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of {@code docs/internals/time.md}. */
public final class ClusterClockTest
{
    private static final long MS = 1_000_000L;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long MONTH_NS = 30 * DAY_NS;
    /** The error of the readings in these tests. */
    private static final long ERROR_MS = 20;

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(ClusterClockTest.class);
    }

    @Test
    void aSingleMemberFollowsItsClock()
    {
        final ClockNodes nodes = new ClockNodes(1);
        nodes.runMs(1000);

        nodes.node(0).wrongByNs = MONTH_NS;
        nodes.runMs(5);

        assertEquals(nodes.trueNs() + MONTH_NS, nodes.node(0).replica.timeNs());
        assertEquals(0, nodes.node(0).clock.skewNs());
    }

    @Test
    void clocksThatAgreeAreUsedAsTheyAreAndDelayNoElection()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.node(1).wrongByNs = 100 * MS;
        nodes.node(2).isPaused = true;

        nodes.runMs(1000);

        assertNotEquals(Ballot.NONE, nodes.node(0).replica.leaderBallot());
        assertEquals(nodes.trueNs(), nodes.node(0).replica.timeNs());
        assertEquals(nodes.trueNs() + 100 * MS, nodes.node(1).replica.timeNs());
    }

    @ParameterizedTest
    @ValueSource(ints = { 2, 4 })
    void anEvenSplitKeepsTheAgreedTime(final int count)
    {
        final ClockNodes nodes = new ClockNodes(count);
        nodes.runMs(1000);

        for (int id = 0; id < count / 2; id++)
        {
            nodes.node(id).wrongByNs = -MONTH_NS;
        }
        nodes.runMs(20_000);

        assertNear(0, nodes.node(0).errorMs());
        assertNear(-MONTH_NS / MS, nodes.node(0).clock.skewNs() / MS);
        assertNear(0, nodes.node(count - 1).clock.skewNs() / MS);
    }

    @Test
    void theClockOfASilentMemberStopsCounting()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.node(2).wrongByNs = MONTH_NS;
        nodes.runMs(2000);
        nodes.node(2).isPaused = true;
        nodes.runMs(6000);

        nodes.node(1).wrongByNs = MONTH_NS;
        nodes.runMs(2000);

        assertNear(0, nodes.node(0).errorMs());
    }

    @Test
    void aClockThatCreepsAwayDoesNotDragTheTimeAlong()
    {
        final ClockNodes nodes = new ClockNodes(2);
        nodes.runMs(1000);

        for (int i = 0; i < 100; i++)
        {
            nodes.node(0).wrongByNs += 50 * MS;
            nodes.runMs(1000);
        }

        assertNear(0, nodes.node(0).errorMs());
    }

    @ParameterizedTest
    @ValueSource(longs = { Long.MIN_VALUE / 2, Long.MAX_VALUE / 2 })
    void aClockBefore1970OrFarInTheFutureIsOutvoted(final long wrongByNs)
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.node(0).wrongByNs = wrongByNs;

        nodes.runMs(1000);

        assertNear(0, nodes.node(0).errorMs());
        assertEquals(Long.signum(wrongByNs), Long.signum(nodes.node(0).clock.skewNs()));
    }

    @Test
    void aMajorityIsBelievedAndItsCorrectionLeavesTheLogAhead()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.node(0).wrongByNs = MONTH_NS;
        nodes.node(1).wrongByNs = MONTH_NS;
        nodes.runMs(2000);
        assertNear(MONTH_NS / MS, nodes.node(2).errorMs());

        nodes.node(0).wrongByNs = 0;
        nodes.runMs(2000);

        assertNear(0, nodes.node(1).errorMs());
        assertTrue(Math.abs(MONTH_NS - nodes.node(1).clock.logLeadNs()) <= 4000 * MS);
    }

    @Test
    void readingsThatWaitedForAPausedNodeDoNotSetItsTimeBack()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.runMs(1000);
        nodes.node(0).isPaused = true;
        nodes.runMs(1000);
        nodes.node(1).isPaused = true;
        nodes.node(2).isPaused = true;
        nodes.runMs(60_000);

        nodes.node(0).isPaused = false;
        nodes.runMs(100);

        assertEquals(0, nodes.node(0).errorMs());
        assertNear(0, nodes.node(0).clock.skewNs() / MS);
    }

    @ParameterizedTest
    @ValueSource(ints = {2000, 3000, 4000, 4500})
    void lateReadingsLeaveNoSkewBehind(final int lateMs)
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.runMs(1000);
        for (int round = 0; round < 4; round++)
        {
            nodes.node(0).isPaused = true;
            nodes.runMs(1200);
            nodes.node(1).isPaused = true;
            nodes.node(2).isPaused = true;
            nodes.runMs(lateMs - 1200);
            nodes.node(0).isPaused = false;
            nodes.runMs(5);
            nodes.node(1).isPaused = round == 3;
            nodes.node(2).isPaused = round == 3;
        }

        nodes.runMs(10_000);

        assertEquals(0, nodes.node(0).errorMs());
        assertNear(0, nodes.node(0).clock.skewNs() / MS);
    }

    @Test
    void aSlowStepIsNoSkew()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.runMs(1000);

        nodes.stallMs(nodes.node(0), 14_000);

        assertNear(0, nodes.node(0).clock.skewNs() / MS);
    }

    @Test
    void aDisputeNamesTheOtherMemberAndExpiresByTheEarlierClock()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.node(0).wrongByNs = MONTH_NS;
        nodes.node(2).isPaused = true;
        nodes.runMs(4000);
        assertEquals(Ballot.NONE, nodes.node(0).replica.leaderBallot(), "the third clock may still arrive");
        nodes.runMs(3000);
        final ClusterClock clock = nodes.node(0).clock;

        assertNotEquals(Ballot.NONE, nodes.node(0).replica.leaderBallot());
        assertEquals(1, clock.disputedMember());
        assertEquals(0, nodes.node(1).clock.disputedMember());
        assertNear(nodes.trueNs() / MS, clock.expiryTimeNs(nodes.trueNs() + MONTH_NS, 1) / MS);

        nodes.node(2).isPaused = false;
        nodes.runMs(1000);

        assertEquals(MemberSet.NOBODY, clock.disputedMember());
    }

    @Test
    void commandsThatWereStampedByAClockThatWasBehindKeepTheirAgeWhenItIsOutvoted()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.node(1).wrongByNs = -DAY_NS;
        nodes.node(2).isPaused = true;
        nodes.node(0).hasClients = true;
        nodes.node(1).hasClients = true;
        nodes.runMs(8000);
        final ClockNodes.Node leader = nodes.node(Ballot.memberId(nodes.node(0).replica.leaderBallot()));
        final long stampNs = leader.replica.timeNs();
        assertNear((nodes.trueNs() - DAY_NS) / MS, stampNs / MS);
        assertNear(nodes.trueNs() / MS, leader.clock.latestTimeMs());

        nodes.node(2).isPaused = false;
        nodes.runMs(3000);
        final long ageMs = (leader.clock.expiryTimeNs(nodes.trueNs(), stampNs) - stampNs) / MS;

        assertNear(0, leader.errorMs());
        assertTrue(ageMs > 1000 && ageMs <= 3000 + ERROR_MS, ageMs + " ms");
        assertNear(nodes.trueNs() / MS, leader.clock.expiryTimeNs(nodes.trueNs(), nodes.trueNs() - MS) / MS);
    }

    @Test
    void aNodeThatHasNeverMetAMajorityLetsNothingExpire()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.node(1).isPaused = true;
        nodes.node(2).isPaused = true;

        nodes.runMs(10_000);

        assertEquals(0, nodes.node(0).clock.expiryTimeNs(nodes.trueNs(), 1));
    }

    @Test
    void aLogThatAnUncheckedLeaderHasMovedAheadExpiresNeitherEarlyNorNever()
    {
        final ClockNodes nodes = new ClockNodes(3);
        nodes.node(2).isUnchecked = true;
        nodes.node(2).wrongByNs = MONTH_NS;
        nodes.runMs(1000);
        nodes.node(2).replica.campaign();
        nodes.runMs(1000);
        final ClusterClock clock = nodes.node(0).clock;
        final long replicatedNs = nodes.node(0).replica.timeNs();

        assertTrue(replicatedNs > nodes.trueNs() + MONTH_NS - DAY_NS);
        assertEquals(nodes.trueNs(), clock.expiryTimeNs(replicatedNs, nodes.trueNs() - DAY_NS));
        assertEquals(replicatedNs, clock.expiryTimeNs(replicatedNs, replicatedNs - DAY_NS));
    }

    private static void assertNear(final long expectedMs, final long actualMs)
    {
        assertTrue(Math.abs(expectedMs - actualMs) <= ERROR_MS, "expected " + expectedMs + " ms, but was " + actualMs);
    }
}
