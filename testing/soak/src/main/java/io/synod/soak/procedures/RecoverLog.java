// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.ledger.Loss;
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
        rig.awaitNewRecords(log);
        members.get(1).kill();
        restartDamaged(rig, members.subList(0, 2), log, id);
        recover(rig, log, Loss.none(List.of(log), System.nanoTime()));
    }

    /** Returns the output of the dry run, once it lists all replicas. */
    static String restartDamaged(final Rig rig, final List<Member> killed, final String log, final int id)
        throws Exception
    {
        for (final Member member : killed)
        {
            DamageReplica.damage(member.disk().replica(id));
            member.start();
        }
        final String[] plan = new String[1];
        rig.await(() ->
        {
            plan[0] = rig.cluster().synod("log recover " + log + " --dry-run").output();
            return plan[0].contains("It continues from") && !plan[0].contains("unreachable") ?
                List.of() : List.of(plan[0]);
        });
        rig.expectFindingSoon("log " + log + ": no majority");
        return plan[0];
    }

    static void recover(final Rig rig, final String log, final Loss loss) throws Exception
    {
        rig.ledger().announce(loss);
        rig.shell().print("  " + rig.synod("log recover " + log + " --yes").strip().replace("\n", "\n            "));
        rig.awaitHealthy();
        rig.awaitNoMoves();
    }
}
