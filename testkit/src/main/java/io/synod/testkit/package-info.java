// SPDX-License-Identifier: Apache-2.0
/**
 * Internal: child JVMs and free ports, for whatever starts a cluster on one machine: the simulator, the demo, the
 * benchmarks and the tests. It also starts real databases. The test jar of paxos-core adds fakes to this package.
 *
 * May import: nothing.
 */
package io.synod.testkit;
