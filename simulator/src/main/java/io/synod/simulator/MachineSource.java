// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.ReplicatedStateMachine;
import io.synod.annotation.Internal;

/** Creates a state machine each time that a member starts. */
@Internal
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
}
