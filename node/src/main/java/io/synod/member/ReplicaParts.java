// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import io.synod.applier.MachinePort;
import io.synod.member.membership.MembershipManager;
import io.synod.quorum.CurrentMembership;
import io.synod.replica.Replica;
import io.synod.retention.RetentionManager;
import io.synod.server.ClientService;

/** The components around a replica that its status and its clients' requests reach. */
record ReplicaParts(
    Replica replica,
    CurrentMembership current,
    ClientService service,
    MembershipManager membership,
    RetentionManager retention,
    MachinePort machine)
{
}
