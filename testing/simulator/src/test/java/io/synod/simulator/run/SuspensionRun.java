// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.quorum.Membership;
import io.synod.role.Timing;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.SimOptions;

/** A leader with a read lease is suspended, so that its monotonic clock stands still while another leader decides. */
public final class SuspensionRun
{
    private static final long SUSPENSION_NS = 10 * DirectedRun.SECOND;

    private SuspensionRun()
    {
    }

    public static SimReport run(final long seed)
    {
        // These seeds have continuous reads and a long lease.
        final SimOptions options = new SimOptions(16 * seed + 1, Membership.ofVoters(3), Timing.defaults(),
            DirectedRun.limits(8), 0, 0, 0, 0, DirectedRun.MS, 0, DirectedRun.MS, DirectedRun.NO_CLIENTS, 0, 1, 0, 0, 1,
            0, DirectedRun.keeping(4096), true);
        return new DirectedRun(options).play(run ->
        {
            final SimMember leader = run.awaitLeader();
            run.pass(DirectedRun.SECOND);
            run.connect(leader, false);
            leader.pause(SUSPENSION_NS);
            leader.node.clock.suspend(SUSPENSION_NS);
            run.await("another member has decided",
                () -> run.cluster.chosen.decidedThrough() > leader.replica().decidedThrough());
            run.pass(SUSPENSION_NS);
        });
    }
}
