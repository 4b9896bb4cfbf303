// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.ledger.Loss;
import io.synod.soak.rig.Rig;

/**
 * Two of the three members are lost for good under load, and the operator recovers from the survivor, as described in
 * docs/operating/recovery.md. They are lost one after the other, so the survivor has voted for the latest writes of
 * every log. No record may be lost, and the report must need no review.
 */
final class Recover implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final List<Member> members = loseOne(rig);
        loseSecond(rig, members);
        final String left = rig.newName("left");
        rig.cluster().local("recover " + members.get(2).disk().data() + " " + left).orThrow();
        Restore.restoreAll(rig, left);
        rig.ledger().announce(Loss.none(Loss.ALL_LOGS, System.nanoTime()));
        rig.cluster().startAll();
    }

    /** Returns the members in the order in which they fail. From now on, the last has every confirmed record. */
    static List<Member> loseOne(final Rig rig) throws Exception
    {
        rig.awaitNoMoves();
        final List<Member> members = new ArrayList<>(rig.cluster().members());
        Collections.shuffle(members, rig.random());
        members.get(0).kill();
        rig.awaitNewRecords("");
        return members;
    }

    static void loseSecond(final Rig rig, final List<Member> members) throws Exception
    {
        members.get(1).kill();
        rig.expectDown(members.subList(0, 2));
        members.get(2).stop();
    }
}
