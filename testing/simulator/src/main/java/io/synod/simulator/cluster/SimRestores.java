// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.io.IOException;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.backup.BackupReader;
import io.synod.backup.BackupSummary;
import io.synod.memory.Memberships;
import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;

/** Takes backups of the cluster, and restores new members from them. */
public final class SimRestores
{
    private final SimCluster cluster;
    private int phase;

    SimRestores(final SimCluster cluster)
    {
        this.cluster = cluster;
    }

    /**
     * A counter that is incremented when a backup is taken, and again when the cluster is restored from that backup.
     * The restore loses the commands that were decided while the counter was odd.
     */
    public int phase()
    {
        return phase;
    }

    /**
     * Takes a backup of all decided slots, and schedules a restore from it. Does nothing if a restore is already
     * pending, or if no member has all decided slots.
     */
    void begin(final long delayNs)
    {
        final DirectBuffer backup = cluster.members.stream()
            .filter(member -> phase % 2 == 0 && member.isAlive() && !member.isPaused() &&
                member.replica().decidedThrough() == cluster.chosen.decidedThrough())
            .findFirst().map(SimMember::backUp).orElse(null);
        final BackupSummary summary = backup == null ? null : check(backup);
        if (summary != null)
        {
            phase++;
            cluster.events.after(delayNs, () -> restore(backup, summary));
        }
    }

    private void restore(final DirectBuffer backup, final BackupSummary summary)
    {
        if (cluster.events.nowNs() >= cluster.options.safetyNs())
        {
            // The fault phase is over.
            return;
        }
        final Membership first = cluster.options.membership();
        final long[] digests = Memberships.digests();
        for (final SimMember member : cluster.members)
        {
            digests[member.memberId] = MemberOrigin.digestOf(member.memberId, member.origin.incarnation() + 1);
        }
        final DirectBuffer description = cluster.encode(
            new Membership(summary.epoch(), first.voters(), first.learners(), first.quorum()), digests);
        final List<MemberOrigin> origins = cluster.members.stream()
            .map(old -> new MemberOrigin(old.memberId, old.origin.incarnation() + 1, description, Slot.NONE, backup))
            .toList();
        phase++;
        cluster.replaceAll(origins, summary.head().lastSlot(), new CurrentMembership(description, Slot.NONE));
    }

    /** Verifies a backup. Returns null if its snapshot is corrupt; an operator would then ask another member. */
    private static BackupSummary check(final DirectBuffer backup)
    {
        try
        {
            return BackupReader.verify(backup);
        }
        catch (final IOException damaged)
        {
            return null;
        }
    }
}
