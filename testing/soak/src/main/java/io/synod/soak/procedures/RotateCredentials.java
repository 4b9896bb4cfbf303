// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

import io.synod.soak.cluster.Cluster;
import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Rotates the cluster secret as described in docs/operating/security.md, while native clients stay open. */
final class RotateCredentials implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.cluster().local("keys renew " + Cluster.KEYS).orThrow();
        distribute(rig);
        rig.issueAll();
        // Kafka clients do not reload their passwords, and the old ones are about to become invalid.
        rig.clients().require("replace");
        rig.idle(10, 10);
        rig.awaitHealthy();
        rig.cluster().local("keys retire " + Cluster.KEYS).orThrow();
        distribute(rig);
    }

    /**
     * Copies the changed key file to all members. While only the first member has the new file, {@code doctor} must
     * report that.
     */
    static void distribute(final Rig rig) throws Exception
    {
        final List<Member> members = rig.cluster().members();
        members.get(0).copyKeys();
        rig.expectFindingSoon("the members use different key files");
        for (final Member member : members.subList(1, members.size()))
        {
            member.copyKeys();
        }
        rig.awaitHealthy();
    }
}
