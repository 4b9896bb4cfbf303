// SPDX-License-Identifier: Apache-2.0
package io.synod.member.config;

import java.nio.file.Path;

import io.synod.environment.NodeEnvironment;
import io.synod.journal.JournalConfig;
import io.synod.replica.ReplicaConfig;
import io.synod.server.DeskConfig;
import io.synod.transport.MemberIdentity;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.ClientIdentity;

/**
 * The configuration of a member of one log. The nested configurations validate their own values.
 *
 * @param identity    the ids of the cluster and of the log.
 * @param live        the options that can change while the member runs.
 * @param start       how the member starts if its directory is empty.
 * @param readLeaseNs how long a leader answers queries without consulting a quorum; 0 to consult one each time.
 */
public record MemberConfig(
    int memberId,
    MemberAddresses members,
    ListenAddress listen,
    Path directory,
    ClientIdentity identity,
    ReplicaConfig replica,
    JournalConfig journal,
    DeskConfig desk,
    TransportConfig transport,
    LiveOptions live,
    StartRules start,
    long readLeaseNs,
    Activation activation,
    Tuning tuning,
    NodeEnvironment environment)
{
    /** Longest part of a batch that is sent to a subscriber at once, in bytes. */
    public static final int MAX_PART_LENGTH = 32 << 10;

    /** Whether this is a named log. Only log 0 determines the node's peers and watches the process's resources. */
    public boolean isNamed()
    {
        return identity.groupId() != 0;
    }

    public MemberIdentity peerIdentity()
    {
        return new MemberIdentity(identity.clusterId(), identity.groupId(), memberId);
    }
}
