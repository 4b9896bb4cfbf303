// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/**
 * The rolling upgrade of docs/operating/upgrades.md. Each mix of releases serves the old clients under a new leader and
 * under an old one. The clients are upgraded before or after the last member.
 */
public final class Upgrade implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.cluster().install(rig.tested());
        final Member last = rig.leader();
        for (final Member member : rig.cluster().members())
        {
            if (!member.equals(last))
            {
                upgrade(member, rig);
                runUnder(member, rig);
                runUnder(last, rig);
            }
        }
        final boolean areClientsFirst = rig.random().nextBoolean();
        if (areClientsFirst)
        {
            new KillClients().apply(rig);
            runWorkloads(rig);
        }
        upgrade(last, rig);
        prefer(rig.cluster().members(), rig);
        if (!areClientsFirst)
        {
            runWorkloads(rig);
            new KillClients().apply(rig);
        }
    }

    private static void upgrade(final Member member, final Rig rig) throws Exception
    {
        member.install(rig.tested());
        member.stop();
        member.start();
        rig.awaitHealthy();
    }

    private static void runUnder(final Member leader, final Rig rig) throws Exception
    {
        prefer(List.of(leader), rig);
        rig.await(() -> rig.leader().equals(leader) ? List.of() : List.of("member " + leader.id() + " does not lead"));
        for (final SoakTopic topic : List.of(SoakTopic.ORDERS, SoakTopic.CLICKS))
        {
            rig.await(() ->
            {
                final Outcome log = rig.cluster().synod("log describe " + topic.logOf(0) + " --json");
                return log.output().contains("\"leader\":" + leader.id() + ",") ? List.of() : List.of(log.toString());
            });
        }
        runWorkloads(rig);
    }

    /** Priorities move the leaders of all logs. */
    private static void prefer(final List<Member> leaders, final Rig rig) throws Exception
    {
        for (final Member member : rig.cluster().members())
        {
            rig.synodWhenAccepted("member priority " + member.id() + (leaders.contains(member) ? " 0" : " 1"));
        }
    }

    private static void runWorkloads(final Rig rig) throws Exception
    {
        rig.idle(10, 15);
        rig.awaitNewRecords("");
    }
}
