// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

/** Compares the time that leaders use with the true time, in a run whose wall clocks may be wrong. */
public interface LeaderTimeCheck
{
    /** The latest time by which a command may expire now. */
    long latestNs();

    /** Called after each step of a replica. */
    void check(SimMember member);
}
