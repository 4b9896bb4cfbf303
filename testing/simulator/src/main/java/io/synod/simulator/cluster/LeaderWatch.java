// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.SimOptions;

/** Checks that a leader without a quorum steps down in time, by its own clock. Otherwise clients would hang. */
final class LeaderWatch
{
    private final int memberId;
    private final long limitNs;
    private long withoutQuorumSinceNs = Long.MAX_VALUE;

    LeaderWatch(final int memberId, final SimOptions options)
    {
        this.memberId = memberId;
        this.limitNs = 2 * options.timing().leaderTimeoutNs();
    }

    void check(final Replica replica, final long localNs)
    {
        if (replica.role() != Role.LEADER || replica.view().isLeaderAlive())
        {
            withoutQuorumSinceNs = Long.MAX_VALUE;
            return;
        }
        withoutQuorumSinceNs = Math.min(withoutQuorumSinceNs, localNs);
        Violation.check(localNs - withoutQuorumSinceNs <= limitNs, "V6",
            "member {} should have stepped down: it has had no quorum since {} ns, and it is now {} ns", memberId,
            withoutQuorumSinceNs, localNs);
    }

    /** Restarts the timer, because a paused leader can neither notice the loss of its quorum nor step down. */
    void onPause()
    {
        withoutQuorumSinceNs = Long.MAX_VALUE;
    }
}
