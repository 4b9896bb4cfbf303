// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

import io.synod.soak.cluster.Cluster;
import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Grant;

/** Rotates the cluster secret as described in docs/operating/security.md, while all clients stay open. */
final class RotateCredentials implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.cluster().local("keys renew " + Cluster.KEYS).orThrow();
        distribute(rig);
        for (final Grant grant : Rig.grants())
        {
            rig.issue(grant);
        }
        rig.idle(10, 10);
        rig.awaitHealthy();
        rig.cluster().local("keys retire " + Cluster.KEYS).orThrow();
        distribute(rig);
    }

    /**
     * Copies the changed key file to all members. While only the first member has the new file, {@code doctor} must
     * report a problem.
     */
    static void distribute(final Rig rig) throws Exception
    {
        final List<Member> members = rig.cluster().members();
        members.get(0).copyKeys();
        rig.expectUnhealthySoon("only one member has the new key file");
        for (final Member member : members.subList(1, members.size()))
        {
            member.copyKeys();
        }
        rig.awaitHealthy();
    }
}
