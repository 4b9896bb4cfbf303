// SPDX-License-Identifier: Apache-2.0
package io.synod.quorum;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.protocol.Slot;

/**
 * Stores the current membership as this member knows it: the one that applies to the slot after the last decided slot.
 * A decided {@code MEMBERSHIP} entry replaces it (section 11, in {@code docs/internals/protocol-membership.md}). All
 * parts of a replica share one instance, so none can use a stale membership.
 */
public final class CurrentMembership
{
    private static final DirectBuffer UNKNOWN = new UnsafeBuffer(new byte[0]);

    private Membership membership;
    private DirectBuffer description = UNKNOWN;
    private long[] digests = new long[Long.SIZE];
    private long fromSlot = Slot.NONE;
    private long leaving;

    /** Creates an instance that knows only its members' ids, not their incarnations (data directories) or addresses. */
    public CurrentMembership(final Membership membership)
    {
        this.membership = membership;
    }

    /**
     * Creates an instance that can change, from a {@link MembershipDescriptor}. {@code fromSlot} is the slot of
     * the entry that established this membership, or {@link Slot#NONE} if there is no such entry. For a newly admitted
     * member, that slot is beyond the end of its log.
     */
    public CurrentMembership(final DirectBuffer description, final long fromSlot)
    {
        replaceWith(description, 0, description.capacity());
        this.fromSlot = fromSlot;
    }

    /**
     * Applies the next decided {@code MEMBERSHIP} entry, if its epoch is newer than the current one. A newly admitted
     * member sees older epochs while it reads the log from before its admission.
     */
    public void onEntry(final Entry entry)
    {
        if (MembershipDescriptor.epoch(entry.buffer(), entry.offset()) > membership.epoch())
        {
            final long before = membership.members();
            final long[] digestsBefore = digests;
            replaceWith(entry.buffer(), entry.offset(), entry.length());
            fromSlot = entry.slot();
            leaving = before & ~membership.members();
            for (int id = MemberSet.first(leaving); id != MemberSet.NOBODY; id = MemberSet.next(leaving, id))
            {
                digests[id] = digestsBefore[id];
            }
        }
    }

    /**
     * Loads a snapshot's {@link MembershipDescriptor}, which is empty if the membership had never changed when the
     * snapshot was taken. {@code slot} is the snapshot's slot, at or after the entry that established the membership.
     */
    public void load(final DirectBuffer newDescription, final long slot)
    {
        if (newDescription.capacity() > 0 && MembershipDescriptor.epoch(newDescription, 0) > membership.epoch())
        {
            replaceWith(newDescription, 0, newDescription.capacity());
            fromSlot = slot;
            leaving = MemberSet.EMPTY;
        }
    }

    private void replaceWith(final DirectBuffer buffer, final int offset, final int length)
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

    /** The incarnation digests in a well-formed {@link MembershipDescriptor}, by member id; 0 for non-members. */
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

    public Membership get()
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
     * The members whose messages are accepted. This includes members that were just removed, which would otherwise
     * never learn that their removal was decided.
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
     * The slot of the entry that established this membership, or a later slot if it was loaded from a snapshot.
     * {@link Slot#NONE} if this member's log has no such entry.
     */
    public long fromSlot()
    {
        return fromSlot;
    }

    /** The incarnation digest of a current or just removed member; 0 if unknown. */
    public long digest(final int memberId)
    {
        return digests[memberId];
    }

    /** The priority that an operator assigned to a member, or else {@code otherwise}. 0 is the most preferred. */
    public int priority(final int memberId, final int otherwise)
    {
        final int at = MembershipDescriptor.find(description, memberId);
        final int given = at < 0 ? MembershipDescriptor.OWN_PRIORITY : MembershipDescriptor.priority(description, at);
        return given == MembershipDescriptor.OWN_PRIORITY ? otherwise : given;
    }

    /** The membership as a {@link MembershipDescriptor}; empty if only the members' ids are known. */
    public DirectBuffer description()
    {
        return description;
    }
}
