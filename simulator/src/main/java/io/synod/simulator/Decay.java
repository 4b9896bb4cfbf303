// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

import io.synod.journal.MappedJournal;
import io.synod.journal.ScanInput;
import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Damages the records of running members with bad disks, and runs their background scans. {@link SimJournal} checks
 * that nothing reads damaged bytes (D1). At the end, each decided entry must be repaired if a peer has a copy (D2), and
 * so must each header in which only one byte has changed (D3).
 */
final class Decay
{
    private static final int MAX_STRIKES = 60;
    private static final int TIMEOUTS_TO_REPAIR = 30;
    private static final long SLOW_ROUNDS_NS = 10_000_000_000L;

    final SimCluster cluster;
    private final SimRandom random;
    private final long rotten;

    /** The members in which a header may be beyond repair. */
    private long wiped = MemberSet.EMPTY;
    private long strikes;

    Decay(final SimCluster cluster)
    {
        this.cluster = cluster;
        random = new SimRandom(cluster.options.seed(), "decay");
        rotten = cluster.options.disks().rotten();
        final boolean mayWipe = random.chance(0.5);
        for (int id = MemberSet.first(rotten); id != MemberSet.NOBODY; id = MemberSet.next(rotten, id))
        {
            final int memberId = id;
            for (int i = random.between(1, MAX_STRIKES); i > 0; i--)
            {
                cluster.events.after(anyTimeNs(), () -> strike(cluster.member(memberId), mayWipe));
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
    long strikes()
    {
        return strikes;
    }

    private void strike(final SimMember member, final boolean mayWipe)
    {
        final Rot.Harm harm = random.chance(0.7) ? Rot.Harm.BODY :
            mayWipe ? random.pick(List.of(Rot.Harm.values())) : Rot.Harm.HEADER_BYTE;
        if (member.isAlive() && member.disk.decay(harm))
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

    /** Heals all links and scans the bad disks. They must then be repaired, without a restart. */
    void checkRepaired()
    {
        cluster.network.calm(cluster.setOf(member -> true));
        cluster.members.forEach(SimMember::mend);
        final List<SimMember> members = cluster.membersOf(rotten).toList();
        final long timeoutNs = cluster.options.timing().leaderTimeoutNs();
        final long limitNs = cluster.events.nowNs() + TIMEOUTS_TO_REPAIR * timeoutNs + SLOW_ROUNDS_NS;
        members.forEach(Decay::scan);
        cluster.events.runFor(timeoutNs);
        // Wait without reading, because a read would report damage that the scan has missed.
        while (cluster.events.nowNs() < limitNs && members.stream().anyMatch(this::isRepairing))
        {
            cluster.events.runFor(timeoutNs);
        }
        members.stream().filter(SimMember::isAlive).forEach(this::checkRepaired);
    }

    private boolean isRepairing(final SimMember member)
    {
        return member.isAlive() && member.disk.journal().mapped.repairs().damagedCount() > 0;
    }

    private void checkRepaired(final SimMember member)
    {
        final MappedJournal journal = member.disk.journal().mapped;
        final boolean isWiped = MemberSet.contains(wiped, member.memberId);
        Violation.check(isWiped || journal.repairs().lostFile() == null, "D3", "a header stays damaged",
            member.memberId);
        for (long slot = journal.firstSlotKept(); slot <= member.replica().decidedThrough(); slot++)
        {
            // The scan cannot always tell which slot a lost header belongs to.
            final boolean isMissed = isWiped && !journal.isFaulty(slot);
            Violation.check(isMissed || isIntact(member, slot) || !hasCopy(slot), "D2", "an entry stays damaged",
                member.memberId, slot);
        }
    }

    private boolean hasCopy(final long slot)
    {
        return cluster.members.stream()
            .anyMatch(peer -> peer.isAlive() && slot <= peer.replica().decidedThrough() && isIntact(peer, slot));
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
