// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.MemberSet;
import io.synod.replica.BackfillGap;

/** Logs when this member waits for a peer's older commands, and when it continues without them. */
final class BackfillReport extends RetentionPart
{
    private long awaited = MemberSet.EMPTY;

    BackfillReport(final RetentionManager.Parts parts)
    {
        super(parts);
    }

    /** Call this after each attempt to install a snapshot. */
    void work()
    {
        final long awaitedNow = replica.snapshots().awaitedPeers();
        if ((awaitedNow & ~awaited) != MemberSet.EMPTY)
        {
            report("does not catch up until it has copied older commands that only " + names(awaitedNow) +
                " may retain. Start that member. To give those commands up instead, remove it with 'synod member " +
                "remove'; if the removal waits for this replica, restart this member too");
        }
        awaited = awaitedNow;
        final BackfillGap gap = replica.snapshots().pollGap();
        if (gap != null)
        {
            report("continues without the commands up to slot " + gap.throughSlot() + ", because " + (gap.isDamaged() ?
                "no member could send that slot: check the other members for damage" :
                names(gap.unreachable()) + ", which may retain some of them, cannot be reached") +
                ". Run 'synod doctor' before you remove or replace a member");
        }
    }

    private void report(final String text)
    {
        reports.accept(new IllegalStateException("this replica " + text));
    }

    private static String names(final long peers)
    {
        return (MemberSet.size(peers) == 1 ? "member " : "members ") + MemberSet.toString(peers);
    }
}
