// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Adds a member, as a voter or first as a learner, and removes another, which may be demoted first. */
final class MoveMember implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member old = rig.anyMember();
        final Member added = rig.cluster().newMember();
        final boolean isGradual = rig.random().nextBoolean();
        added.start("--join");
        rig.synod("member add " + added.id() + (isGradual ? " --learner" : ""));
        if (isGradual)
        {
            rig.synod("member promote " + added.id());
        }
        rig.awaitHealthy();
        rig.awaitNoMoves();
        if (isGradual)
        {
            rig.synod("member demote " + old.id());
        }
        rig.remove(old);
        rig.awaitNoMoves();
    }
}
