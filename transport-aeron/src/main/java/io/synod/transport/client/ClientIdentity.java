// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.transport.FieldRules;

import static io.synod.transport.FieldRules.require;

/**
 * The log to which a frame between a client and a member belongs.
 *
 * @param clusterId any value but 0, so that zeroed memory belongs to no cluster.
 * @param groupId the log within the cluster, from 0.
 */
@Internal
public record ClientIdentity(long clusterId, int groupId)
{
    public ClientIdentity
    {
        require(clusterId != 0, "clusterId", clusterId, "must not be 0");
        require(groupId >= 0, "groupId", groupId, "must be >= 0");
    }

    static void requireMemberId(final int memberId)
    {
        require(FieldRules.isMemberId(memberId), "memberId", memberId, "must be in [0, " + Ballot.MAX_MEMBER_ID + "]");
    }

    static void requireConnectionId(final long connectionId)
    {
        require(connectionId != 0, "connectionId", connectionId, "must not be 0");
    }
}
