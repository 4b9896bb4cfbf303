// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

import io.synod.soak.cluster.Debugger;
import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;

/**
 * Blocks the stores of the main log's leader in their next query. The member must hand over, and say where it is stuck.
 * See docs/programming/failing-state-machines.md.
 */
final class BlockMachine implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member member = rig.anyMember();
        member.stop();
        final int port = member.startForDebugger();
        rig.awaitHealthy();
        rig.synod("member transfer " + member.id());

        try (Debugger debugger = Debugger.attach(port))
        {
            debugger.block("io.synod.store.StoreMachine", "onQuery");
            rig.await(() -> audit(rig));
            rig.await(() ->
            {
                final Outcome doctor = rig.cluster().synod("doctor --timeout 2s --pause 500ms");
                return doctor.output().replaceAll("\\s+", " ").matches(".*member " + member.id() +
                    " has a stuck state machine.*onQuery of the state machine.*") ?
                    List.of() : List.of(doctor.toString());
            });
            if (member.isReady() || rig.leader().equals(member))
            {
                rig.ledger().violate("a stuck member is ready, or leads", "member " + member.id());
            }
        }
    }

    /**
     * Reads the stores with linearizable queries, which go to the leaders. The one query that blocks a replica is not
     * resent, and may be the audit's. So an audit may time out, but one must succeed while the member stays blocked.
     */
    private static List<String> audit(final Rig rig) throws Exception
    {
        final List<String> failures = rig.clients().order("audit").stream().toList();
        failures.stream().filter(failure -> !failure.contains("timed out") && !failure.contains("TimeoutException"))
            .forEach(failure -> rig.ledger().violate("a query fails because one member is stuck", failure));
        return failures;
    }
}
