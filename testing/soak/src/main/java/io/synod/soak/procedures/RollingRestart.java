// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Restarts the followers and then the leader, and waits for {@code doctor} after each. */
final class RollingRestart implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member leader = rig.leader();
        final List<Member> members = new ArrayList<>(rig.cluster().members());
        members.sort(Comparator.comparing(leader::equals));
        for (final Member member : members)
        {
            member.stop();
            member.start();
            rig.awaitHealthy();
        }
    }
}
