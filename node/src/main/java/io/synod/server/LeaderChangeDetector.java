// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.Objects;

import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.transport.client.ClusterMembers;

/** Detects a change of leader or membership, so that clients can be notified immediately. */
final class LeaderChangeDetector
{
    private final Replica replica;
    private final MemberServices services;
    private long reportedBallot;
    private ClusterMembers reportedMembers;
    private boolean wasLeader;

    LeaderChangeDetector(final Replica replica, final MemberServices services)
    {
        this.replica = replica;
        this.services = services;
    }

    /** Whether anything has changed since the last call. */
    boolean pollChange()
    {
        final boolean leads = replica.role() == Role.LEADER;
        final ClusterMembers members = services.members();
        final boolean isNew = replica.leaderBallot() != reportedBallot || leads != wasLeader ||
            !Objects.equals(members, reportedMembers);
        reportedMembers = members;
        reportedBallot = replica.leaderBallot();
        wasLeader = leads;
        return isNew;
    }
}
