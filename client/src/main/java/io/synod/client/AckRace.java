// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.transport.client.AckMode;

/**
 * Chooses who acknowledges the commands of a client inside a follower. The follower may know that a command is decided
 * before the leader does, so it is asked to acknowledge from its log. The leader acknowledges too, and one request at a
 * time is timed. If the follower is first and on time, the leader is asked to stop. If a request is late, as when the
 * follower lags or has a hole, the leader is asked to resume. Either member's acknowledgement is final, so the choice
 * affects only speed.
 */
final class AckRace
{
    private final Members members;
    private final RequestSender sender;
    private final int ownMemberId;
    private final long lateNs;
    private final long idleNs;
    /** The request that is being timed, or was timed last. */
    private long timedId;
    private long timedNs;
    private boolean isTiming;
    private boolean isActive;
    private boolean isOwnFirst;

    /** {@code ownMemberId} is {@link Members#NOBODY} for a client outside the members. */
    AckRace(final Members members, final RequestSender sender, final int ownMemberId, final ClientTimes times)
    {
        this.members = members;
        this.sender = sender;
        this.ownMemberId = ownMemberId;
        lateNs = times.ownAckTimeoutNs();
        idleNs = times.memberTimeoutNs();
    }

    AckMode modeOf(final int memberId)
    {
        if (ownMemberId == Members.NOBODY || sender.sessionId() == 0)
        {
            return AckMode.DIRECT;
        }
        if (memberId == ownMemberId)
        {
            // The member looks up each such session after every decision, so an idle one must not ask for that.
            return isActive && members.followsLeader(ownMemberId) ? AckMode.FROM_LOG : AckMode.DIRECT;
        }
        return isOwnFirst && memberId == members.leader() && members.followsLeader(ownMemberId) ?
            AckMode.NONE : AckMode.SHARED;
    }

    void work(final long nowNs)
    {
        if (!sender.isInFlight(timedId))
        {
            timedId = sender.sentThrough();
            isTiming = sender.isInFlight(timedId);
            timedNs = isTiming ? nowNs : timedNs;
        }
        isOwnFirst &= !isTiming || nowNs - timedNs < lateNs;
        isActive = isTiming || isActive && nowNs - timedNs < idleNs;
    }

    /** Call this after a member's acknowledgements have been applied. */
    void onAcks(final int memberId, final long nowNs)
    {
        if (isTiming && !sender.isInFlight(timedId))
        {
            isTiming = false;
            isOwnFirst = memberId == ownMemberId && nowNs - timedNs < lateNs && members.followsLeader(ownMemberId);
        }
    }
}
