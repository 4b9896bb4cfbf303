// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.synod.protocol.MemberSet;
import io.synod.quorum.Group;

/** Simulates applications that periodically release old commands, in runs where nothing else bounds the log. */
final class SimReleases extends SimPart
{
    private static final int MAX_UNREAD = 40;

    private final List<SimMember> members;
    private final Map<Long, Long> released = new HashMap<>();
    private boolean isDone;

    SimReleases(final SimOptions options, final EventQueue events, final List<SimMember> members)
    {
        super(options, events, new SimRandom(options.seed(), "releases"));
        this.members = members;
        members.forEach(this::watch);
        if (options.disks().keptLength() == Long.MAX_VALUE && random.chance(0.7))
        {
            releaseLater();
        }
    }

    void watch(final SimMember member)
    {
        member.snapshots.releases(this);
    }

    private void releaseLater()
    {
        events.after(random.exponential(2 * options.timing().heartbeatIntervalNs()), () ->
        {
            if (!isDone)
            {
                releaseLater();
                final int i = random.between(0, members.size() - 1);
                final int unread = random.between(0, MAX_UNREAD);
                members.get(i).input(() -> release(i, members.get(i).replica().decidedSequence() - unread));
            }
        });
    }

    /** A release is never withdrawn, even if the application's read position is lower after a restart. */
    private void release(final int i, final long sequence)
    {
        if (sequence > 0)
        {
            released.merge(members.get(i).birth.digest(), sequence, Math::max);
            members.get(i).snapshots.release(sequence);
        }
    }

    /** The last sequence that the applications of all members of this group have released. */
    long releasedByAll(final Group group)
    {
        final long known = group.membership().members();
        long least = Long.MAX_VALUE;
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            least = Math.min(least, released.getOrDefault(group.digest(id), 0L));
        }
        return least;
    }

    void finish()
    {
        isDone = true;
    }
}
