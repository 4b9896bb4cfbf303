// SPDX-License-Identifier: Apache-2.0

/**
 * Benchmarks Aeron Cluster, which is Raft over Aeron. Its threads are arranged for a machine with few cores.
 *
 * <p>May import {@code system} and {@code aeron}.
 */
package io.synod.bench.aeroncluster;
