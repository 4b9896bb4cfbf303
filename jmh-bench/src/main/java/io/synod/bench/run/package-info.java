// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code synod bench} command. Each subcommand is a {@code Scenario}, which checks options and prints results. A
 * scenario starts processes through {@code Cluster}, in one of these ways:
 * <ul>
 * <li>a {@code LoadCommand} lists loads, which client processes run against each compared system;
 * <li>a {@code ClusterScenario} runs its own measurement on a cluster;
 * <li>a {@code LoadedScenario} runs its measurement while a client process keeps the cluster busy.
 * </ul>
 *
 * <p>May import all other packages of this module.
 */
package io.synod.bench.run;
