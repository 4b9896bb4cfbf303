// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.Serializable;

import io.synod.ReplicatedStateMachine;

/**
 * Creates a member's state machine inside that member's process. Use a constructor reference such as {@code Bank::new},
 * or a lambda. A lambda may capture serializable variables, and each member gets a copy of them.
 */
@FunctionalInterface
public interface MachineFactory extends Serializable
{
    /**
     * Called once in each process, and a second time if the state machine {@link
     * ReplicatedStateMachine#needsTrialRestore}. The first instance is then the spare one.
     *
     * @return a new state machine, or null to run none.
     */
    ReplicatedStateMachine newMachine();
}
