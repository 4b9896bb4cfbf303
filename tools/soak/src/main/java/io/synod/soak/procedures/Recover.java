// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;

/**
 * Two of the three members are lost for good under load, and the operator recovers from the survivor, as described in
 * docs/operating/recovery.md. If the report of {@code synod recover} lists partly applied transactions or batches, the
 * operator restores a backup instead, because the workloads cannot repair such partial writes.
 */
final class Recover implements Procedure
{
    /** How far the survivor may lag. Only records confirmed within this time before the failure may be lost. */
    private static final int MAX_LAG_SECONDS = 10;
    private static final int INCOMPLETE = 5;

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.awaitNoMoves();
        final String backup = rig.newName("backup");
        final long backupNs = System.nanoTime();
        rig.synodUntilDone("backup " + backup);
        rig.idle(MAX_LAG_SECONDS + 2, MAX_LAG_SECONDS + 6);

        final Member survivor = rig.anyMember();
        final List<Member> lost = rig.cluster().members().stream().filter(member -> !member.equals(survivor)).toList();
        final long laggingNs = System.nanoTime() - TimeUnit.SECONDS.toNanos(MAX_LAG_SECONDS);
        lost.forEach(Member::kill);
        rig.expectUnhealthy("a majority is lost");
        survivor.stop();
        final long stoppedNs = System.nanoTime();

        final String left = rig.newName("left");
        final Outcome recovery = rig.cluster().local("recover " + survivor.disk().data() + " " + left);
        final boolean needsReview = recovery.exitCode() == INCOMPLETE && !recovery.output().contains(" is missing: ") &&
            recovery.output().lines().anyMatch(line -> line.startsWith("partial: ") || line.startsWith("gap: "));
        if (needsReview)
        {
            rig.shell().print("  the report lists work that is applied only in part; restoring the backup instead");
        }
        else
        {
            recovery.orThrow();
        }
        for (final Member member : rig.cluster().members())
        {
            member.disk().erase();
            rig.cluster().local("restore " + (needsReview ? backup : left) + " --config " + member.configure())
                .orThrow();
        }
        rig.onRestored(needsReview ? backupNs : laggingNs, stoppedNs);
        rig.cluster().startAll();
    }
}
