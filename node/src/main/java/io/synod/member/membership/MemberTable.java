// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.quorum.Quorum;

/** A mutable form of a {@link MembershipDescriptor}, indexed by member id. */
final class MemberTable
{
    private final long[] digests = new long[Long.SIZE];
    private final String[] addresses = new String[Long.SIZE];
    private final int[] priorities = new int[Long.SIZE];
    private long voters;
    private long learners;
    private long nextVoters;

    MemberTable()
    {
        Arrays.fill(addresses, "");
        Arrays.fill(priorities, MembershipDescriptor.OWN_PRIORITY);
    }

    static MemberTable of(final DirectBuffer description)
    {
        final MemberTable table = new MemberTable();
        table.voters = MembershipDescriptor.voters(description, 0);
        table.learners = MembershipDescriptor.learners(description, 0);
        int at = MembershipDescriptor.HEADER_LENGTH;
        final long all = table.members();
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            table.set(id, MembershipDescriptor.digest(description, at), MembershipDescriptor.address(description, at));
            table.priorities[id] = MembershipDescriptor.priority(description, at);
            table.nextVoters |= MembershipDescriptor.isNextVoter(description, at) ? MemberSet.of(id) : 0;
            at = MembershipDescriptor.nextMember(description, at);
        }
        return table;
    }

    DirectBuffer describe(final int epoch, final Quorum quorum)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        int length = MembershipDescriptor.putHeader(
            buffer, 0, epoch, quorum.phase1(), quorum.phase2(), voters, learners);
        final long all = members();
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            final int at = length;
            length += MembershipDescriptor.putMember(buffer, at, digests[id], addresses[id]);
            MembershipDescriptor.setPriority(buffer, at, priorities[id]);
            if (MemberSet.contains(nextVoters, id))
            {
                MembershipDescriptor.setNextVoter(buffer, at);
            }
        }
        return new UnsafeBuffer(buffer.byteArray(), 0, length);
    }

    long voters()
    {
        return voters;
    }

    long learners()
    {
        return learners;
    }

    /** The learners that become voters once they have caught up. */
    long nextVoters()
    {
        return nextVoters;
    }

    long members()
    {
        return voters | learners;
    }

    long digest(final int id)
    {
        return digests[id];
    }

    /** {@code host:port}; empty if unknown. */
    String address(final int id)
    {
        return addresses[id];
    }

    int priority(final int id)
    {
        return priorities[id];
    }

    boolean isVoter(final int id)
    {
        return MemberSet.contains(voters, id);
    }

    boolean isLearner(final int id)
    {
        return MemberSet.contains(learners, id);
    }

    void set(final int id, final long digest, final String address)
    {
        digests[id] = digest;
        addresses[id] = address;
    }

    void prioritize(final int id, final int priority)
    {
        priorities[id] = priority;
    }

    void vote(final int id)
    {
        remove(id);
        voters = MemberSet.with(voters, id);
    }

    void learn(final int id, final boolean isNextVoter)
    {
        remove(id);
        learners = MemberSet.with(learners, id);
        if (isNextVoter)
        {
            nextVoters = MemberSet.with(nextVoters, id);
        }
    }

    void remove(final int id)
    {
        voters = MemberSet.without(voters, id);
        learners = MemberSet.without(learners, id);
        nextVoters = MemberSet.without(nextVoters, id);
    }

    boolean isTaken(final int member)
    {
        return ids().anyMatch(id -> id != member && addresses[id].equalsIgnoreCase(addresses[member]));
    }

    /** The members with a known address, in the format of the option {@code members}. */
    String addresses()
    {
        return ids().filter(id -> !addresses[id].isEmpty()).mapToObj(id -> id + "=" + addresses[id])
            .collect(Collectors.joining(","));
    }

    private IntStream ids()
    {
        return IntStream.range(0, Long.SIZE).filter(id -> MemberSet.contains(members(), id));
    }
}
