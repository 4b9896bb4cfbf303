// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Pauses a member, sometimes for longer than sessions and leases last. */
final class PauseMember implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member member = rig.random().nextBoolean() ? rig.leader() : rig.anyMember();
        member.process().pause();
        rig.expectDown(List.of(member));
        rig.idle(0, 15);
        member.process().resume();
    }
}
