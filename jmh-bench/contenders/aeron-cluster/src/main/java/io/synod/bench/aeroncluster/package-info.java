// SPDX-License-Identifier: Apache-2.0

/**
 * Aeron Cluster: Raft over Aeron, with its threads arranged for a machine with few cores.
 *
 * <p>May import {@code system} and {@code aeron}.
 */
package io.synod.bench.aeroncluster;
