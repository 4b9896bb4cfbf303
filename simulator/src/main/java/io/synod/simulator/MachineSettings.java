// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.annotation.Internal;

/**
 * The settings shared by all runs of one state machine. {@code hasSteadyClocks} disables clock jumps, {@code
 * hasAnyConsistency} allows stale queries, and {@code hasRestores} adds restores from backups.
 */
@Internal
public record MachineSettings(
    int members, boolean hasFaults, boolean hasSteadyClocks, boolean hasAnyConsistency, boolean hasRestores)
{
}
