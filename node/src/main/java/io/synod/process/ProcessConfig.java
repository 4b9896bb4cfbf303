// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.function.Supplier;

import org.agrona.concurrent.IdleStrategy;

import io.synod.applier.DivergenceReports;
import io.synod.member.config.MemberConfig;

/**
 * The configuration of a node's process.
 *
 * @param idleStrategies creates an idle strategy for each thread.
 */
public record ProcessConfig(
    MemberConfig member, String clusterName, Supplier<IdleStrategy> idleStrategies, DivergenceReports divergences,
    boolean hasNamedLogs, DiskScan.Config scan, NetworkCheck network)
{
}
