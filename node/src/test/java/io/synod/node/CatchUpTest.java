// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A member that was away comes back: it votes for what is new at once, and fills its hole beside, while the others go
 * on. Away for 200,000 commands in the build, for ten million with {@code -Dsynod.long=true}, or as many as wanted:
 * {@code -Dsynod.commands=N}.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-timing")
@Tag("once")
@Tag("alone")
@Tag("slow")
final class CatchUpTest
{
    private static final boolean IS_LONG = Boolean.getBoolean("synod.long");
    private static final long COMMANDS = Long.getLong("synod.commands", IS_LONG ? 10_000_000 : 200_000);
    private static final int SEGMENT_LENGTH = 64 << 20;
    private static final long TURN_NS = IS_LONG ? 10_000_000_000L : 2_000_000_000L;
    private static final long DEADLINE_NS = IS_LONG ? 1_800_000_000_000L : 60_000_000_000L;
    /** Commands a second when it comes back; 0 for as many as the cluster takes: then it takes its share of that. */
    private static final int PACE = Integer.getInteger("synod.pace", 20_000);
    private static final double MIN_RATIO = IS_LONG && PACE > 0 ? 0.9 : 0.4;
    /** Counters are published this often, so the measured time may be too long by as much. */
    private static final long LAG_NS = 100_000_000L;
    private static final long LONGEST_STEP_NS = 20_000_000L;

    @TempDir
    private Path directory;

    @Test
    void aMemberThatComesBackVotesAtOnceAndFillsItsHoleBeside()
    {
        try (ProcessCluster cluster = ProcessCluster.start(directory, 3, SEGMENT_LENGTH, ProcessCluster.HEARTBEAT_MS);
            Load load = new Load(SynodClient.builder(cluster.members()).config())
                .with(1024, 0, 8)
                .with(1024, 0, 8)
                .start())
        {
            load.mark();
            ProcessCluster.await("each session is answered", load::isEachAckedSinceMark);

            // given: one is away for long
            final int away = cluster.follower();
            cluster.kill(away);
            final long ackedAtDeath = load.acked();
            ProcessCluster.await(() -> load.acked() + " acknowledged", DEADLINE_NS, () ->
                load.acked() >= ackedAtDeath + COMMANDS);
            load.pace(PACE / 2);
            final double rateBefore = load.rate(TURN_NS);

            // when
            final int leader = cluster.leader();
            final long missing = cluster.counter(leader, "decidedSequence") - ackedAtDeath;
            cluster.launch(away);
            cluster.awaitAllSeated();
            final long seatedNs = System.nanoTime();
            final long votesNs = awaitVote(cluster, leader, away) - seatedNs;
            final long behind = cluster.counter(leader, "decidedThrough") - cluster.counter(away, "decidedThrough");

            // then
            final long ackedAtVote = load.acked();
            final long decided = cluster.counter(leader, "decidedSequence");
            final long runningNs = awaitFilled(cluster, away, decided);
            final long filledNs = System.nanoTime() - seatedNs;
            final long ackedDuring = load.acked() - ackedAtVote;
            final double rateDuring = ackedDuring * 1e9 / Math.max(1, filledNs - votesNs);
            final double rateAfter = load.rate(TURN_NS);
            System.out.printf("away for %d commands: votes after %.1f ms, %d slots behind then; filled after " +
                "%.1f s; %.0f commands/s before, %.0f while it filled, %.0f after%n", missing, votesNs / 1e6, behind,
                filledNs / 1e9, rateBefore, rateDuring, rateAfter);
            assertTrue(ackedDuring > MIN_RATIO * Math.min(rateBefore, rateAfter) * (runningNs - LAG_NS) / 1e9,
                "ratio too small");
            load.settle();
            Orders.check(cluster, load);
        }
    }

    /** Its chain moves with the leader's: what is new is accepted, though it lacks what is old. */
    private static long awaitVote(final ProcessCluster cluster, final int leader, final int away)
    {
        final long head = cluster.counter(leader, "decidedThrough");
        ProcessCluster.await("it votes for slots after " + head, () -> cluster.counter(away, "acceptedThrough") > head);
        return System.nanoTime();
    }

    /** Returns how long that took, without the pauses of this process, in which the load offers nothing. */
    private static long awaitFilled(final ProcessCluster cluster, final int away, final long decided)
    {
        final long[] runningNs = { 0 };
        final long[] sampledNs = { System.nanoTime() };
        ProcessCluster.await(() -> "its hole is filled to " + decided, DEADLINE_NS, () ->
        {
            final long nowNs = System.nanoTime();
            runningNs[0] += Math.min(nowNs - sampledNs[0], LONGEST_STEP_NS);
            sampledNs[0] = nowNs;
            return cluster.counter(away, "decidedSequence") >= decided;
        });
        return runningNs[0];
    }
}
