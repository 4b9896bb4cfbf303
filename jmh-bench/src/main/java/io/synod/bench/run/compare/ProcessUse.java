// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import io.synod.bench.pause.CpuTime;

/**
 * The CPU time and heap allocation of one process during a measurement.
 *
 * @param allocated bytes allocated in its heap.
 */
record ProcessUse(Role role, CpuTime cpu, long allocated)
{
    /** The role of the process when the measurement ended. */
    enum Role
    {
        LEADER, FOLLOWER, CLIENT
    }
}
