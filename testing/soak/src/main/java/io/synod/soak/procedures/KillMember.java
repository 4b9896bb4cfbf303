// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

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
        rig.expectDown(List.of(member));
        rig.idle(0, 5);
        member.start();
    }
}
