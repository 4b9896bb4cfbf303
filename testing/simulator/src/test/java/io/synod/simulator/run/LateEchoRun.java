// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.protocol.MemberSet;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;

import static io.synod.simulator.run.DirectedRun.MS;
import static io.synod.simulator.run.DirectedRun.NO_CLIENTS;

/**
 * A {@linkplain DirectedRun directed run} in which a voter's only estimate of the round trip to a candidate comes from
 * a late echo. The candidate dies after the voter's promise, and the others must not wait for it that long.
 */
public final class LateEchoRun
{
    /** Just below the longest round trip that a member believes. */
    private static final long PAUSE_NS = 4500 * MS;
    private static final long ELECTION_NS = 1800 * MS;

    private LateEchoRun()
    {
    }

    public static SimReport run(final long seed)
    {
        return new DirectedRun(seed, 3, DirectedRun.limits(8), DirectedRun.keeping(4096), NO_CLIENTS)
            .play(LateEchoRun::play);
    }

    private static void play(final DirectedRun run)
    {
        final SimMember first = run.awaitLeader();
        final SimMember voter = run.next(first);
        final SimMember candidate = run.next(voter);

        // After its pause, the candidate echoes an old heartbeat. The restarted voter has no other sample.
        run.cluster.network.set(first.memberId, candidate.memberId, false);
        run.pass(20 * MS);
        candidate.pause(PAUSE_NS);
        run.pass(100 * MS);
        voter.node.unheardBy = MemberSet.of(candidate.memberId);
        voter.crash(MS);
        run.pass(PAUSE_NS);

        run.campaign(candidate);
        final long ballot = candidate.replica().view().promisedBallot();
        run.await("the voter has promised", () -> voter.replica().view().promisedBallot() == ballot);
        candidate.dieForGood();
        run.await("another leader is elected", ELECTION_NS,
            () -> run.cluster.leader().filter(leader -> leader.replica().leaderBallot() > ballot).isPresent());
    }
}
