// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.protocol.Ballot;

import static io.synod.transport.FieldRules.require;

/**
 * The cluster, group and id of a member, which every frame between members carries.
 *
 * @param clusterId any value but 0, so that zeroed memory belongs to no cluster.
 * @param groupId   the id of the log within the cluster; 0 for the main log.
 * @param memberId  from 0 to {@link Ballot#MAX_MEMBER_ID}.
 */
public record MemberIdentity(long clusterId, int groupId, int memberId)
{
    public MemberIdentity
    {
        require(clusterId != 0, "clusterId", clusterId, "must not be 0");
        require(groupId >= 0, "groupId", groupId, "must be >= 0");
        require(FieldRules.isMemberId(memberId), "memberId", memberId, "must be in [0, " + Ballot.MAX_MEMBER_ID + "]");
    }
}
