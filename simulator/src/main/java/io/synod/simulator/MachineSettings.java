// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.annotation.Internal;

/**
 * What holds for all runs with the same hosted state machine. Steady clocks are never set. With any consistency, some
 * queries may be answered from a state that is behind. Restores are from backups.
 */
@Internal
public record MachineSettings(
    int members, boolean hasFaults, boolean hasSteadyClocks, boolean hasAnyConsistency, boolean hasRestores)
{
}
