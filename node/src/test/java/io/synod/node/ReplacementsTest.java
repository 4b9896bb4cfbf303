// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.transport.client.MemberChange;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Machines are lost with their disks and replaced while clients append, leaders too, and other members are killed
 * meanwhile. Only with {@code -Dsynod.long=true}: 50 replacements, half of them on five members.
 */
@Timeout(value = 40, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-node")
@Tag("slow")
final class ReplacementsTest
{
    private static final int REPLACEMENTS = Integer.getInteger("synod.events", 25);
    private static final Set<MemberChangeResult> DONE =
        EnumSet.of(MemberChangeResult.DONE, MemberChangeResult.NO_CHANGE);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    @BeforeAll
    static void isOnlyInLongForm()
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "MembersComeAndGoTest has a short form");
    }

    @Test
    void machinesOfThreeMembersAreReplaced() throws InterruptedException
    {
        run(3);
    }

    @Test
    void machinesOfFiveMembersAreReplaced() throws InterruptedException
    {
        run(5);
    }

    private void run(final int count) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        try (ProcessCluster cluster = ProcessCluster.start(directory, count);
            Load load = new Load(SynodClient.builder(cluster.members()).config())
                .with(Load.OPEN, 500, 8).with(16, 500, 200).with(1, 500, 100).start();
            ClusterAdmin operator = SynodClient.builder(cluster.members()).connectAdmin())
        {
            for (int i = 0; i < REPLACEMENTS; i++)
            {
                final int lost = i % 2 == 0 ? cluster.leader() : cluster.follower();
                cluster.lose(lost);
                change(operator, MemberChange.ADMIT, lost);
                if (i % 2 == 1)
                {
                    final int killed = cluster.leader();
                    cluster.kill(killed);
                    cluster.launch(killed);
                }
                change(operator, MemberChange.PROMOTE, lost);
                cluster.awaitAllSeated();
                load.mark();
                ProcessCluster.await("each session is answered", load::isEachAckedSinceMark);
            }
            load.settle();
            final long length = Orders.check(cluster, load);
            System.out.printf("%d of %d members replaced in %.0f s, %d commands in each order, %d unknown%n",
                REPLACEMENTS, count, (System.nanoTime() - startNs) / 1e9, length, load.unknown());
        }
    }

    /** As an operator does it: again, until the new machine has asked and the cluster has a leader. */
    private static void change(final ClusterAdmin operator, final MemberChange change, final int memberId)
        throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        MemberChangeResult result = MemberChangeResult.NO_APPLICANT;
        while (!DONE.contains(result) && System.nanoTime() - deadlineNs < 0)
        {
            result = operator.change(change, memberId, TIMEOUT);
        }
        assertTrue(DONE.contains(result), change + " of member " + memberId + ": " + result);
    }
}
