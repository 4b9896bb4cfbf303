// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.agrona.DirectBuffer;

import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.session.LogState;

/**
 * Finds the members that are being removed or replaced, for a member that cannot learn decisions because it waits for a
 * {@link Backfill}. It reads the received snapshot, and the entries that the leader has sent since.
 */
final class Removals extends ReplicaPart
{
    private static final int SLOTS_PER_STEP = 256;

    private final Entry entry = new Entry();
    private long chainBallot;
    private long readThrough;
    /** The latest epoch whose members were read, and the latest that any entry had. */
    private int readEpoch;
    private int seenEpoch;
    private long removed = MemberSet.EMPTY;

    Removals(final ReplicaPart replica)
    {
        super(replica);
    }

    /** Reads on, and returns the removed members. After a change that this member has missed, any may be removed. */
    long find(final LogState snapshot)
    {
        if (readEpoch <= membership.epoch())
        {
            readEpoch = membership.epoch();
            removed = MemberSet.EMPTY;
        }
        if (snapshot.membership().capacity() > 0)
        {
            onMembership(snapshot.membership(), 0);
        }
        if (chainBallot != log.acceptor.chainBallot())
        {
            chainBallot = log.acceptor.chainBallot();
            readThrough = log.acceptor.chainFrom() - 1;
        }
        readThrough = Math.max(readThrough, snapshot.slot());
        final long through = Math.min(log.acceptor.acknowledgedThrough(), readThrough + SLOTS_PER_STEP);
        while (readThrough < through)
        {
            read(++readThrough);
        }
        return seenEpoch > readEpoch ? membership.get().members() : removed;
    }

    private void read(final long slot)
    {
        if (!journal.readHeader(slot, entry))
        {
            return;
        }
        seenEpoch = Math.max(seenEpoch, entry.epoch());
        if (entry.kind() == EntryKind.MEMBERSHIP && journal.read(slot, entry))
        {
            onMembership(entry.buffer(), entry.offset());
        }
    }

    private void onMembership(final DirectBuffer body, final int offset)
    {
        if (MembershipDescriptor.epoch(body, offset) <= readEpoch)
        {
            return;
        }
        readEpoch = MembershipDescriptor.epoch(body, offset);
        final long next = MembershipDescriptor.voters(body, offset) | MembershipDescriptor.learners(body, offset);
        removed = membership.get().members() & ~next;
        int at = offset + MembershipDescriptor.HEADER_LENGTH;
        for (int id = MemberSet.first(next); id != MemberSet.NOBODY; id = MemberSet.next(next, id))
        {
            final long digest = membership.digest(id);
            if (digest != 0 && digest != MembershipDescriptor.digest(body, at))
            {
                removed = MemberSet.with(removed, id);
            }
            at = MembershipDescriptor.nextMember(body, at);
        }
    }
}
