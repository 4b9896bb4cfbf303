// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/**
 * Two replicas of one log are damaged, and the operator recovers the log from the third, as described in
 * docs/operating/membership.md. No record may be lost: the two members are killed one after the other, and every write
 * between the two kills needs the survivor's vote, so the survivor is up to date.
 */
final class RecoverLog extends TopicProcedure
{
    RecoverLog(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.awaitNoMoves();
        final String log = DamageReplica.anyLog(rig, topic);
        final int id = rig.idOf(log);
        final List<Member> members = new ArrayList<>(rig.cluster().members());
        Collections.shuffle(members, rig.random());
        members.get(0).kill();
        final long killedNs = System.nanoTime();
        rig.await(() -> rig.ledger().silentSince(killedNs).stream().filter(line -> line.contains(log)).toList());
        members.get(1).kill();
        for (final Member member : members.subList(0, 2))
        {
            DamageReplica.damage(member.disk().replica(id));
            member.start();
        }
        rig.expectUnhealthySoon(log + " has lost its majority");
        rig.await(() ->
        {
            final String plan = rig.cluster().synod("log recover " + log + " --dry-run").output();
            return plan.contains("It continues from") && !plan.contains("unreachable") ? List.of() : List.of(plan);
        });
        rig.recoverLog(log);
        rig.awaitHealthy();
        rig.awaitNoMoves();
    }
}
