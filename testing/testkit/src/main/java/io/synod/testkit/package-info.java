// SPDX-License-Identifier: Apache-2.0
/**
 * Internal: starts clusters on one machine ({@link io.synod.testkit.ClusterLauncher}), for the simulator, the demo, the
 * benchmarks and the tests. It also starts real databases. The test jar of paxos-core adds fakes to this package.
 *
 * May import: nothing.
 */
package io.synod.testkit;
