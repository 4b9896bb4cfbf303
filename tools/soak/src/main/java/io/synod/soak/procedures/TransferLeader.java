// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Moves the leadership, with {@code member transfer} or by a priority that is then taken back. */
final class TransferLeader implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member leader = rig.leader();
        final List<Member> followers = rig.cluster().members().stream().filter(each -> !each.equals(leader)).toList();
        rig.insist("member transfer " + followers.get(rig.random().nextInt(followers.size())).id());
        if (rig.random().nextBoolean())
        {
            final Member successor = rig.leader();
            rig.insist("member priority " + successor.id() + " 4");
            rig.await(() -> rig.leader().equals(successor) ? List.of("the member with the worst priority leads") :
                List.of());
            rig.insist("member priority " + successor.id() + " 0");
        }
    }
}
