// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import io.synod.member.membership.KnownMembers;

/** What a {@link SimNode} calls in runs in which a catalog places the logs. */
public interface CatalogHooks
{
    void onStart();

    void onCrash();

    void tick();

    /** Called when the replica in a new directory has founded or joined its log. */
    SimMember onAdmitted(int logId, SimDisk disk, KnownMembers initial);

    /** Called after each step of a replica. */
    void afterStep(SimMember member);

    /** Called after each duty cycle of the node. */
    void afterRound();
}
