// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.MappedJournal;
import io.synod.journal.ScanInput;
import io.synod.journal.memory.BlockStorage;
import io.synod.port.JournalRepairs;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.Rot;
import io.synod.simulator.environment.SimJournal;
import io.synod.simulator.plan.SimRandom;

/**
 * Damages the records of running members with bad disks, and runs their background scans. {@link SimJournal} checks
 * that nothing reads damaged bytes (D1). At the end, each decided entry must be repaired if a peer has a copy (D2), and
 * so must each header in which only one byte has changed (D3).
 */
public final class Decay
{
    private static final int MAX_STRIKES = 40;

    /** Most of these miss, because few entries stay undecided for long. */
    private static final int MAX_AIMED_STRIKES = 300;
    private static final int FINAL_STRIKES = 12;
    private static final int TIMEOUTS_TO_REPAIR = 30;
    private static final long SLOW_ROUNDS_NS = 60_000_000_000L;

    public final SimCluster cluster;
    private final SimRandom random;

    /** The members in which a header may be beyond repair. */
    private long wiped = MemberSet.EMPTY;
    private final boolean mayWipe;
    private long strikes;

    public Decay(final SimCluster cluster)
    {
        this.cluster = cluster;
        random = new SimRandom(cluster.options.seed(), "decay");
        final long rotten = cluster.options.disks().rotten();
        mayWipe = random.chance(0.5);
        for (int id = MemberSet.first(rotten); id != MemberSet.NOBODY; id = MemberSet.next(rotten, id))
        {
            final int memberId = id;
            for (int i = random.between(1, MAX_STRIKES); i > 0; i--)
            {
                cluster.events.after(anyTimeNs(), () -> strike(cluster.member(memberId), false));
            }
            for (int i = random.chance(0.7) ? MAX_AIMED_STRIKES : 0; i > 0; i--)
            {
                cluster.events.after(anyTimeNs(), () -> strike(cluster.member(memberId), true));
            }
            for (int i = random.between(0, 4); i > 0; i--)
            {
                cluster.events.after(anyTimeNs(), () -> scan(cluster.member(memberId)));
            }
        }
    }

    private long anyTimeNs()
    {
        return random.between(0L, cluster.options.safetyNs());
    }

    /** The number of records that have been damaged. */
    public long strikes()
    {
        return strikes;
    }

    private void strike(final SimMember member, final boolean isAtUndecided)
    {
        if (!member.isAlive())
        {
            return;
        }
        final MappedJournal journal = member.disk.journal().mapped;
        final long from =
            isAtUndecided ? journal.positionOf(member.replica().decidedThrough() + 1) : journal.firstPositionKept() + 1;
        final Rot.Harm harm = random.chance(0.6) ? Rot.Harm.BODY :
            mayWipe ? random.pick(List.of(Rot.Harm.values())) : Rot.Harm.HEADER_BYTE;
        if (from > 0 && member.disk.decay(harm, from))
        {
            strikes++;
            wiped |= harm == Rot.Harm.BODY || harm == Rot.Harm.HEADER_BYTE ? 0 : MemberSet.of(member.memberId);
            if (random.chance(0.5))
            {
                scan(member);
            }
        }
    }

    private static void scan(final SimMember member)
    {
        try
        {
            if (member.isAlive())
            {
                member.disk.journal().mapped.scan(new Files(member.disk.storage));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Heals all links, and damages and scans every disk. They must then be repaired, without a restart. */
    public void checkRepaired()
    {
        cluster.network.calm(cluster.setOf(member -> true));
        cluster.members.forEach(SimMember::mend);
        final List<SimMember> members = List.copyOf(cluster.members);
        final long timeoutNs = cluster.options.timing().leaderTimeoutNs();
        final long limitNs = cluster.events.nowNs() + TIMEOUTS_TO_REPAIR * timeoutNs + SLOW_ROUNDS_NS;
        cluster.events.runFor(timeoutNs);
        for (int i = 0; i < FINAL_STRIKES; i++)
        {
            members.forEach(member -> strike(member, false));
        }
        if (random.chance(0.5))
        {
            members.stream().filter(SimMember::isAlive).forEach(Decay::readAll);
        }
        // A record that a new leader's stream has not put in place yet belongs to no slot, until the next scan.
        for (int pass = 0; pass < 2; pass++)
        {
            while (pass > 0 && cluster.events.nowNs() < limitNs && members.stream().anyMatch(Decay::isStaging))
            {
                cluster.events.runFor(timeoutNs);
            }
            members.forEach(Decay::scan);
            // Each turn of the work loop examines one report. A real member takes the next turn at once.
            for (long i = 0; i < strikes; i++)
            {
                members.forEach(member -> member.input(() -> {}));
            }
            cluster.events.runFor(timeoutNs);
        }
        // Wait without reading, because a read would report damage that the scan has missed.
        while (cluster.events.nowNs() < limitNs && members.stream().anyMatch(this::isRepairing))
        {
            cluster.events.runFor(timeoutNs);
        }
        members.stream().filter(SimMember::isAlive).forEach(this::checkRepaired);
    }

    private static boolean isStaging(final SimMember member)
    {
        return member.isAlive() && member.replica().view().stagedThrough() != Slot.NONE;
    }

    private static void readAll(final SimMember member)
    {
        for (long slot = member.disk.journal().firstSlotKept(); slot <= member.replica().decidedThrough(); slot++)
        {
            isIntact(member, slot);
        }
    }

    private boolean isRepairing(final SimMember member)
    {
        if (!member.isAlive())
        {
            return false;
        }
        final JournalRepairs repairs = member.disk.journal().repairs();
        long slot = repairs.nextDamaged(Slot.FIRST);
        while (slot != Slot.NONE && !hasCopy(member, slot))
        {
            slot = repairs.nextDamaged(slot + 1);
        }
        return slot != Slot.NONE;
    }

    private void checkRepaired(final SimMember member)
    {
        final MappedJournal journal = member.disk.journal().mapped;
        final boolean isWiped = MemberSet.contains(wiped, member.memberId);
        Violation.check(isWiped || journal.repairs().lostFile() == null, "D3",
            "member {} did not repair a damaged header", member.memberId);
        for (long slot = journal.firstSlotKept(); slot <= member.replica().decidedThrough(); slot++)
        {
            // The scan cannot always tell which slot a lost header belongs to.
            final boolean isMissed = isWiped && !journal.isFaulty(slot);
            Violation.check(isMissed || isIntact(member, slot) || !hasCopy(member, slot), "D2",
                "member {} did not repair slot {}, although a peer has an intact copy", member.memberId, slot);
        }
    }

    /** A removed member is nobody's peer: it neither gets copies nor is asked for them. */
    private boolean hasCopy(final SimMember member, final long slot)
    {
        return cluster.members.stream().filter(peer -> peer.isAlive() && knows(peer, member) && knows(member, peer))
            .anyMatch(peer -> slot <= peer.replica().decidedThrough() && isIntact(peer, slot));
    }

    private static boolean knows(final SimMember member, final SimMember other)
    {
        return member.replica().view().membership().isMember(other.memberId);
    }

    private static boolean isIntact(final SimMember member, final long slot)
    {
        return member.disk.journal().readDecided(slot, new Entry());
    }

    private static final class Files implements ScanInput
    {
        private final BlockStorage storage;
        private UnsafeBuffer file;

        Files(final BlockStorage storage)
        {
            this.storage = storage;
        }

        @Override
        public void open(final String name, final long length)
        {
            file = storage.bytes(name);
        }

        @Override
        public UnsafeBuffer read(final long offset, final int length)
        {
            return new UnsafeBuffer(file, (int)offset, length);
        }
    }
}
