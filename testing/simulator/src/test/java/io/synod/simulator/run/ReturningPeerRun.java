// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.protocol.Role;
import io.synod.role.Limits;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.ClientOptions;

import static io.synod.simulator.run.DirectedRun.MS;
import static io.synod.simulator.run.DirectedRun.SECOND;

/**
 * A {@linkplain DirectedRun directed run} on slow links that long commands keep busy. A follower returns from an
 * outage that is shorter than the window, and the leader must send it the newest slots first. Then the other follower
 * fails, and the slots that the first one fetches from the leader must not flood the link.
 */
public final class ReturningPeerRun
{
    private static final int COMMAND_LENGTH = 30_000;
    private static final int MISSED_SLOTS = 100;

    private ReturningPeerRun()
    {
    }

    public static SimReport run(final long seed)
    {
        final int batchLength = COMMAND_LENGTH + 1024;
        final Limits limits = new Limits(1024, 16L * batchLength, batchLength, COMMAND_LENGTH, 16, 16, 4, 1);
        final ClientOptions clients = new ClientOptions(3, 20 * MS, 8, 0, 60 * SECOND, 64, 1024, 64, 0, 0);
        return new DirectedRun(seed, 3, limits, DirectedRun.keeping(1 << 19), clients).play(ReturningPeerRun::play);
    }

    private static void play(final DirectedRun run)
    {
        final SimCluster cluster = run.cluster;
        cluster.network.usePipes(id -> cluster.member(id).replica().role() == Role.CANDIDATE);
        run.await("commands are decided", () -> cluster.order.commandCount() > 20);
        final SimMember leader = cluster.leader().orElseThrow();
        final SimMember peer = run.next(leader);

        final long crashSlot = leader.replica().view().acceptedThrough();
        peer.crash(DirectedRun.FOREVER_NS);
        run.await("the peer lacks slots", () -> leader.replica().decidedThrough() > crashSlot + MISSED_SLOTS);
        final long missedSlot = leader.replica().decidedThrough();
        peer.start();
        run.await("the peer has a new slot", () -> peer.replica().view().acceptedThrough() > missedSlot);
        Violation.check(peer.replica().decidedThrough() < missedSlot, "V9",
            "a returning peer got no new slot until it had all {} old ones", missedSlot);

        run.next(peer).dieForGood();
        run.await("the peer has caught up", 120 * SECOND, () -> peer.replica().decidedThrough() > missedSlot);
    }
}
