// SPDX-License-Identifier: Apache-2.0
package io.synod.quorum;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.protocol.Slot;

/**
 * The membership in force at this member: that of the slot behind the last one that it knows decided. An entry of the
 * log replaces it ({@code docs/internals/protocol-membership.md} 11). All parts of a replica look here, so that none of
 * them can be behind.
 */
@Internal
public final class Group
{
    private static final DirectBuffer UNKNOWN = new UnsafeBuffer(new byte[0]);

    private Membership membership;
    private DirectBuffer description = UNKNOWN;
    private long[] digests = new long[Long.SIZE];
    private long fromSlot = Slot.NONE;
    private long leaving;

    /** A group whose members are known by their ids alone. */
    public Group(final Membership membership)
    {
        this.membership = membership;
    }

    /**
     * A group whose membership can change. It begins with a {@link MembershipDescriptor} and the slot whose entry made
     * that, or {@link Slot#NONE} if none did. A member that was admitted begins with a membership that its log has not
     * reached yet.
     */
    public Group(final DirectBuffer description, final long fromSlot)
    {
        take(description, 0, description.capacity());
        this.fromSlot = fromSlot;
    }

    /**
     * Takes the next decided entry of kind {@code MEMBERSHIP}. One that is not newer changes nothing: a member that has
     * been admitted knows more than the old log that it reads.
     */
    public void onEntry(final Entry entry)
    {
        if (MembershipDescriptor.epoch(entry.buffer(), entry.offset()) > membership.epoch())
        {
            final long before = membership.members();
            final long[] digestsBefore = digests;
            take(entry.buffer(), entry.offset(), entry.length());
            fromSlot = entry.slot();
            leaving = before & ~membership.members();
            for (int id = MemberSet.first(leaving); id != MemberSet.NOBODY; id = MemberSet.next(leaving, id))
            {
                digests[id] = digestsBefore[id];
            }
        }
    }

    /**
     * Takes the {@link MembershipDescriptor} of a snapshot, which is empty if the first membership was still in force.
     * Its entry lies at or before the snapshot's slot.
     */
    public void load(final DirectBuffer newDescription, final long slot)
    {
        if (newDescription.capacity() > 0 && MembershipDescriptor.epoch(newDescription, 0) > membership.epoch())
        {
            take(newDescription, 0, newDescription.capacity());
            fromSlot = slot;
            leaving = MemberSet.EMPTY;
        }
    }

    private void take(final DirectBuffer buffer, final int offset, final int length)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        description = copy;
        membership = membershipIn(copy);
        digests = digestsIn(copy);
    }

    /** Reads the membership in a well-formed {@link MembershipDescriptor}. */
    public static Membership membershipIn(final DirectBuffer description)
    {
        final long voters = MembershipDescriptor.voters(description, 0);
        return new Membership(
            MembershipDescriptor.epoch(description, 0),
            voters,
            MembershipDescriptor.learners(description, 0),
            new Quorum(MemberSet.size(voters), MembershipDescriptor.phase1(description, 0),
                MembershipDescriptor.phase2(description, 0)));
    }

    /**
     * Reads the digests of incarnations in a well-formed {@link MembershipDescriptor}, by member id; 0 where there is
     * no member.
     */
    public static long[] digestsIn(final DirectBuffer description)
    {
        final long members =
            MembershipDescriptor.voters(description, 0) | MembershipDescriptor.learners(description, 0);
        final long[] digests = new long[Long.SIZE];
        int at = MembershipDescriptor.HEADER_LENGTH;
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            digests[id] = MembershipDescriptor.digest(description, at);
            at = MembershipDescriptor.nextMember(description, at);
        }
        return digests;
    }

    public Membership membership()
    {
        return membership;
    }

    public Quorum quorum()
    {
        return membership.quorum();
    }

    public long voters()
    {
        return membership.voters();
    }

    public int epoch()
    {
        return membership.epoch();
    }

    public boolean isVoter(final int memberId)
    {
        return membership.isVoter(memberId);
    }

    /**
     * The members whose messages are taken. One that was just removed still belongs to them, or it would never hear
     * that the entry that removes it is decided.
     */
    public long known()
    {
        return membership.members() | leaving;
    }

    /** As {@link #known}, without this member. */
    public long peersOf(final int memberId)
    {
        return MemberSet.without(known(), memberId);
    }

    /**
     * The slot whose entry made this membership, or a later one if it came with a snapshot; {@link Slot#NONE} if no
     * entry in this member's log made it.
     */
    public long fromSlot()
    {
        return fromSlot;
    }

    /** The digest of the incarnation of a member, or of one that was just removed; 0 if it is not known. */
    public long digest(final int memberId)
    {
        return digests[memberId];
    }

    /** The priority that an operator has given a member, or else its own option. 0 is most preferred as leader. */
    public int priority(final int memberId, final int otherwise)
    {
        final int at = MembershipDescriptor.find(description, memberId);
        final int given = at < 0 ? MembershipDescriptor.OWN_PRIORITY : MembershipDescriptor.priority(description, at);
        return given == MembershipDescriptor.OWN_PRIORITY ? otherwise : given;
    }

    /**
     * The membership with incarnations and addresses, as a {@link MembershipDescriptor}; empty if only the ids are
     * known.
     */
    public DirectBuffer description()
    {
        return description;
    }
}
