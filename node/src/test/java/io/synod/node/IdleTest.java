// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.Ballot;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * An idle cluster with the default timeouts has no election, for {@code -Dsynod.idleMinutes}. The test skips itself if
 * it sees both an election and a stall of the whole machine.
 */
@Timeout(value = 25, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-timing")
@Tag("alone")
@Tag("slow")
final class IdleTest
{
    private static final double MINUTES = Double.parseDouble(
        System.getProperty("synod.idleMinutes", Double.toString(LongForm.count(6, 600) / 60.0)));

    private static final long GAP_LIMIT_NS = ProcessCluster.HEARTBEAT_MS * 1_000_000L;

    @TempDir
    private Path directory;

    @BeforeAll
    static void isLeftOutInShortForm()
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes this much");
    }

    @Test
    void membersThatHaveNothingToDoElectNobody()
    {
        final long durationNs = (long)(MINUTES * 60e9);
        try (ProcessCluster cluster = ProcessCluster.start(
            directory, 3, ProcessCluster.SEGMENT_LENGTH, ProcessCluster.HEARTBEAT_MS))
        {
            // Members that begin at the same moment may campaign against each other once.
            ProcessCluster.await("all follow one", () -> allFollow(cluster, cluster.counter(0, "leaderBallot")));
            final long ballot = cluster.counter(0, "leaderBallot");
            final long campaigns = campaigns(cluster);
            final long startNs = System.nanoTime();
            final long gapNs = greatestGap(startNs, startNs + durationNs);
            final long more = campaigns(cluster) - campaigns;
            System.out.printf("idle for %.1f minutes: %d campaigns; no processor for up to %d ms%n",
                MINUTES, more, gapNs / 1_000_000L);
            assumeTrue(more == 0 || gapNs < GAP_LIMIT_NS, "the machine stood still");
            assertEquals(0, more, "campaigns");
            assertEquals(ballot, cluster.counter(0, "leaderBallot"));
        }
    }

    /** The longest that this thread, which wants to run all the time, did not. */
    private static long greatestGap(final long startNs, final long endNs)
    {
        final long[] gap = { 0, startNs };
        ProcessCluster.await(() -> "time goes by", 2 * (endNs - startNs), () ->
        {
            final long nowNs = System.nanoTime();
            gap[0] = Math.max(gap[0], nowNs - gap[1]);
            gap[1] = nowNs;
            return nowNs - endNs >= 0;
        });
        return gap[0];
    }

    private static boolean allFollow(final ProcessCluster cluster, final long ballot)
    {
        if (ballot == Ballot.NONE)
        {
            return false;
        }
        for (int i = 0; i < cluster.size(); i++)
        {
            if (cluster.counter(i, "leaderBallot") != ballot)
            {
                return false;
            }
        }
        return true;
    }

    private static long campaigns(final ProcessCluster cluster)
    {
        long sum = 0;
        for (int i = 0; i < cluster.size(); i++)
        {
            sum += cluster.counter(i, "campaigns");
        }
        return sum;
    }
}
