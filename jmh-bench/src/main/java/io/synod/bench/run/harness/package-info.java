// SPDX-License-Identifier: Apache-2.0

/**
 * What all subcommands of {@code synod bench} share. Each is a {@code Scenario}, which checks options and prints
 * results. A scenario starts processes through {@code Cluster}, in one of these ways:
 * <ul>
 * <li>a {@code compare.LoadCommand} lists loads, which client processes run against each compared system;
 * <li>a {@code ClusterScenario} runs its own measurement on a cluster;
 * <li>a {@code LoadedScenario} runs its measurement while a client process keeps the cluster busy.
 * </ul>
 *
 * <p>May import the packages of this module outside {@code run}.
 */
package io.synod.bench.run.harness;
