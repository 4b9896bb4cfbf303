// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import org.agrona.IoUtil;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Members are killed at every moment of a start, from the first millisecond until they take part. The next start and
 * the next client do not wait for what they left. Only with {@code -Dsynod.long=true}.
 */
@Timeout(value = 40, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-faults")
@Tag("slow")
final class KilledStartsTest
{
    /** Half of the minute for which Aeron waits for a file that nobody finishes. A busy machine is slow, too. */
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Random random = new Random(20_261_218);

    @TempDir
    private Path directory;

    @BeforeAll
    static void isOnlyInLongForm()
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "FaultsTest has a short form");
    }

    @Test
    void oneMemberStartsAtOnceWhereverTheStartBeforeWasKilled()
    {
        run(1, LongForm.count(0, 200));
    }

    @Test
    void threeMembersStartAtOnceWhereverTheStartBeforeWasKilled()
    {
        run(3, LongForm.count(0, 100));
    }

    private void run(final int count, final int rounds)
    {
        try (ProcessCluster cluster = ProcessCluster.start(directory, count))
        {
            cluster.killAll();
            final long wholeNs = start(cluster);
            long longestNs = 0;
            for (int i = 0; i < rounds; i++)
            {
                cluster.killAll();
                if (i % 2 == 0)
                {
                    // The very first start: it makes more, and so leaves more half made.
                    wipe(count);
                }
                cluster.launchAll();
                final long delayNs = (long)(wholeNs * (i + random.nextDouble()) / rounds);
                passTime(delayNs);
                cluster.killAll();

                final long startNs = start(cluster);
                final long appendNs = append(cluster.members());
                longestNs = Math.max(longestNs, Math.max(startNs, appendNs));
                assertTrue(startNs < LIMIT_NS && appendNs < LIMIT_NS,
                    () -> "killed after " + delayNs / 1_000_000 + " of " + wholeNs / 1_000_000 +
                        " ms; the next start took " + startNs / 1_000_000 + " ms, a client " + appendNs / 1_000_000);
            }
            System.out.printf("%d members, %d starts killed; a start takes %.1f s, the longest wait was %.1f s%n",
                count, rounds, wholeNs / 1e9, longestNs / 1e9);
        }
    }

    private void wipe(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            IoUtil.delete(directory.resolve("member" + i).toFile(), false);
        }
    }

    private static long start(final ProcessCluster cluster)
    {
        final long beginNs = System.nanoTime();
        cluster.launchAll();
        cluster.awaitAllSeated();
        return System.nanoTime() - beginNs;
    }

    private static long append(final String members)
    {
        final long beginNs = System.nanoTime();
        try (SynodClient client = SynodClient.builder(members).connect();
            Appender appender = client.newAppender())
        {
            TestCluster.append(appender, 1, 1, TestCluster.NOBODY);
        }
        return System.nanoTime() - beginNs;
    }

    private static void passTime(final long durationNs)
    {
        final long beginNs = System.nanoTime();
        ProcessCluster.await("time goes by", () -> System.nanoTime() - beginNs >= durationNs);
    }
}
