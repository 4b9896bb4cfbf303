// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.util.function.IntPredicate;

import io.synod.member.config.MemberConfig;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.replica.ReplicaView;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.PeerLinks;
import io.synod.transport.client.ClusterMembers;

/**
 * Keeps streams open to the current members, and tries other addresses for a member that does not receive this member's
 * messages. A named log uses the streams of log 0, and neither opens nor closes any.
 */
final class MemberStreams
{
    /**
     * Once per this many calls of {@link #findPeers}, the stream to an unreachable member switches between the member's
     * address in the log and its configured address.
     */
    private static final int INTERVALS_PER_ADDRESS = 8;

    private final int memberId;
    private final boolean ownsStreams;
    private final MemberAddresses configured;
    private final ReplicaView view;
    private final CurrentMembership membership;
    private final PeerLinks peers;
    private MemberTable table;
    private ClusterMembers members;
    private int followedEpoch;
    private long searches;
    private long nonMembers;

    MemberStreams(final MemberConfig config, final ReplicaView view, final PeerLinks peers)
    {
        memberId = config.memberId();
        ownsStreams = !config.isNamed();
        configured = config.members();
        this.view = view;
        membership = view.currentMembership();
        this.peers = peers;
        follow();
    }

    /** The membership; null if it has not changed since the cluster was formed. */
    ClusterMembers members()
    {
        return members;
    }

    /** The epoch of the membership that the streams are open for. */
    int followedEpoch()
    {
        return followedEpoch;
    }

    void follow()
    {
        followedEpoch = membership.epoch();
        table = MemberTable.of(membership.description());
        members = membership.epoch() == 1 ? null :
            new ClusterMembers(membership.epoch(), table.voters(), table.learners(), table.addresses());
        if (!ownsStreams)
        {
            return;
        }
        final long all = table.members();
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            openAsInLog(id);
        }
        for (int id = 0; id < Long.SIZE; id++)
        {
            if (!MemberSet.contains(membership.known(), id))
            {
                peers.close(id);
            }
        }
    }

    private void openAsInLog(final int id)
    {
        if (id != memberId && !table.address(id).isEmpty())
        {
            peers.open(MemberAddresses.parse(id + "=" + table.address(id)).address(id));
        }
    }

    /** Repeats the DNS lookup for each member that does not hear this one, because that member may have moved. */
    void findPeers()
    {
        searches++;
        final boolean isSoughtElsewhere = membership.epoch() != 1 && searches % INTERVALS_PER_ADDRESS == 0;
        final long others = ownsStreams ? membership.peersOf(memberId) : MemberSet.EMPTY;
        for (int id = MemberSet.first(others); id != MemberSet.NOBODY; id = MemberSet.next(others, id))
        {
            if (!isReached(id))
            {
                if (isSoughtElsewhere)
                {
                    openInTurn(id);
                }
                peers.findAgain(id);
            }
        }
    }

    /** Alternates between a member's address in the log and its configured address, as either may be obsolete. */
    private void openInTurn(final int id)
    {
        final boolean isByLog = searches % (2 * INTERVALS_PER_ADDRESS) == 0;
        if (!table.address(id).isEmpty() && (isByLog || !configured.contains(id)))
        {
            openAsInLog(id);
        }
        else if (configured.contains(id))
        {
            peers.open(configured.address(id));
        }
    }

    /** Opens a stream to a non-member that has sent a join request. */
    void openToNonMember(final int id, final String address)
    {
        if (ownsStreams)
        {
            nonMembers = MemberSet.with(nonMembers, id);
            peers.open(MemberAddresses.parse(id + "=" + address).address(id));
        }
    }

    /** Closes the streams to silent non-members. Nodes that have since become members keep theirs. */
    void closeToNonMembers(final IntPredicate isSilent)
    {
        for (int id = MemberSet.first(nonMembers); id != MemberSet.NOBODY; id = MemberSet.next(nonMembers, id))
        {
            final boolean isKnown = MemberSet.contains(membership.known(), id);
            if (!isKnown && isSilent.test(id))
            {
                peers.close(id);
            }
            if (isKnown || isSilent.test(id))
            {
                nonMembers = MemberSet.without(nonMembers, id);
            }
        }
    }

    /**
     * Whether the peer receives this member's messages. Receiving the peer's messages does not prove that, because this
     * member may be sending to a wrong address.
     */
    boolean isReached(final int id)
    {
        return view.isHeard(id) && MemberSet.contains(view.heardBy(id), memberId);
    }
}
