// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** A member loses its disk, and is replaced by an operator or automatically. See docs/operating/membership.md. */
final class ReplaceMember implements Procedure
{
    private static final String READY = "/readyz passes too early";

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member member = rig.anyMember();
        member.kill();
        final Set<String> lacking = new TreeSet<>(member.replicas());
        member.disk().erase();
        if (rig.random().nextInt(3) == 0)
        {
            member.start("--auto-replace");
        }
        else
        {
            final boolean hasMoved = rig.random().nextBoolean();
            if (hasMoved)
            {
                member.changeAddress();
            }
            member.start("--join");
            // Until it is replaced, the member has its old address, where the lost machine was.
            rig.expectFindingSoon("member " + member.id() + " at \\S+ " +
                (hasMoved ? "does not answer" : "(has an empty data directory|is waiting for members)"));
            if (member.isReady())
            {
                rig.ledger().violate(READY, "member " + member.id() + " has not been admitted");
            }
            rig.synod("member replace " + member.id());
        }
        rig.await(() -> becomesReady(member) ? List.of() : List.of("member " + member.id() + " is not ready"));
        lacking.removeAll(member.replicas());
        rig.awaitHealthy();
        rig.awaitNoMoves();
        // Ignore the logs that were dropped or moved to other members in the meantime.
        lacking.retainAll(member.replicas());
        if (!lacking.isEmpty())
        {
            rig.ledger().violate(READY, "member " + member.id() + " lacks its replicas of the logs " + lacking);
        }
    }

    /**
     * Waits up to 10 seconds for the member to report that it is ready. Polls often, so that the caller sees the member
     * just as it becomes ready. In a rolling restart, Kubernetes would stop the next member at that moment.
     */
    private static boolean becomesReady(final Member member) throws InterruptedException
    {
        for (int i = 0; i < 100; i++)
        {
            if (member.isReady())
            {
                return true;
            }
            Thread.sleep(100);
        }
        return false;
    }
}
