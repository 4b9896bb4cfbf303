// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

/**
 * The settings shared by all runs of one state machine. {@code hasSteadyClocks} disables clock jumps, {@code
 * hasAnyConsistency} allows stale queries, {@code hasRestores} adds restores from backups, and {@code hasUpgrade} adds
 * a rolling upgrade.
 */
public record MachineSettings(
    int members,
    boolean hasFaults,
    boolean hasSteadyClocks,
    boolean hasAnyConsistency,
    boolean hasRestores,
    boolean hasUpgrade)
{
}
