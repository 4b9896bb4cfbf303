// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Kills a member, in half of the cases the leader, and starts it again. */
final class KillMember implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member member = rig.random().nextBoolean() ? rig.leader() : rig.anyMember();
        member.kill();
        rig.expectUnhealthy("member " + member.id() + " is dead");
        rig.idle(0, 5);
        member.start();
    }
}
