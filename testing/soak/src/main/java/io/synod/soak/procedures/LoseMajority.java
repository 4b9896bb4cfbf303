// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Two of the three members are lost for good. The operator stops the survivor, and restores the last backup. */
final class LoseMajority extends Restore
{
    @Override
    void endCluster(final Rig rig) throws Exception
    {
        final Member survivor = rig.anyMember();
        final List<Member> lost = rig.cluster().members().stream().filter(member -> !member.equals(survivor)).toList();
        lost.forEach(Member::kill);
        rig.expectDown(lost);
        survivor.stop();
    }
}
