// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** A member loses its disk, and is replaced as docs/operating/membership.md says: by an operator, or automatically. */
final class ReplaceMember implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member member = rig.anyMember();
        member.kill();
        member.loseData();
        if (rig.random().nextInt(3) == 0)
        {
            member.start("--auto-replace");
        }
        else
        {
            if (rig.random().nextBoolean())
            {
                member.changeAddress();
            }
            member.start("--join");
            rig.expectUnhealthy("member " + member.id() + " has lost its data");
            rig.insist("member replace " + member.id());
        }
        rig.awaitHealthy();
        rig.awaitNoMoves();
    }
}
