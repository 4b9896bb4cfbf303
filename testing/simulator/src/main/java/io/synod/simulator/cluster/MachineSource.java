// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import io.synod.ReplicatedStateMachine;
import io.synod.simulator.check.Violation;

/** Creates a state machine each time that a member starts. */
public interface MachineSource
{
    /** Creates the machine of a starting member. The machine replays the whole log, or first restores a snapshot. */
    ReplicatedStateMachine newMachine(int memberId);

    default void onCrash(final int memberId)
    {
    }

    default void onLeader(final int memberId)
    {
    }

    /** The last slot that a member's machine may apply now. */
    default long applyLimit(final int memberId)
    {
        return Long.MAX_VALUE;
    }

    /** Whether a member's machine is inside a call that does not return. */
    default boolean isBlocked(final int memberId)
    {
        return false;
    }

    /** Called when a majority has outvoted a member's state. Returns what the member throws. */
    default RuntimeException onOutvoted(final int memberId, final Violation violation)
    {
        return violation;
    }

    /** Whether a starting member has the option {@code machineVersions=automatic}. */
    default boolean isActivationAutomatic(final int memberId)
    {
        return true;
    }
}
