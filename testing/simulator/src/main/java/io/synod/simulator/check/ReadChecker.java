// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import io.synod.protocol.Role;
import io.synod.replica.Replica;

/**
 * Issues one linearizable read after another at a member, for as long as the member believes that it leads. A confirmed
 * read must see every slot that any member knew to be decided when the read began (I18).
 */
public final class ReadChecker
{
    private final int memberId;
    private final ChosenLog chosen;
    private long read;
    private long ballot;
    private long slot;
    private long knownBefore;

    public ReadChecker(final int memberId, final ChosenLog chosen)
    {
        this.memberId = memberId;
        this.chosen = chosen;
    }

    public void onStart()
    {
        read = 0;
    }

    /** Runs after each step of the member: checks the read in flight, or begins one. */
    public void work(final Replica replica)
    {
        if (read > 0 && (replica.role() != Role.LEADER || replica.leaderBallot() != ballot))
        {
            read = 0;
        }
        if (read > 0 && replica.reads().isReady(read, slot))
        {
            final long servedSlot = Math.min(slot, replica.decidedThrough());
            Violation.check(servedSlot >= knownBefore, "I18",
                "member {} at ballot {} served a read from slot {}, but slot {} was decided before the read began",
                memberId, ballot, servedSlot, knownBefore);
            read = 0;
        }
        if (read <= 0)
        {
            read = replica.reads().start();
            ballot = replica.leaderBallot();
            slot = replica.reads().slot();
            knownBefore = chosen.decidedThrough();
        }
    }
}
