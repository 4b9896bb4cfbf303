// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.time.Duration;

import io.synod.bench.synod.MemberCounters;
import io.synod.bench.system.ClusterSetup;

/** Measures the commands decided per second, from the leader's counters. */
final class DecidedRate
{
    private final MemberCounters leader;
    private long fromNs;
    private long fromSequence;

    /**
     * Begins to count, at a member that leads until the end.
     *
     * @throws IOException if the member has no counters.
     */
    DecidedRate(final ClusterSetup setup, final int leader) throws IOException
    {
        this.leader = new MemberCounters(setup, leader);
        begin();
    }

    void begin()
    {
        fromNs = System.nanoTime();
        fromSequence = leader.decidedSequence();
    }

    /** The rate since counting began. */
    double perSecond()
    {
        return (leader.decidedSequence() - fromSequence) * 1e9 / Math.max(1, System.nanoTime() - fromNs);
    }

    /** Restarts the count, lets the load run for that many seconds, and returns the rate. */
    double over(final int seconds, final Child client)
    {
        begin();
        client.letRun(Duration.ofSeconds(seconds));
        return perSecond();
    }

    MemberCounters leader()
    {
        return leader;
    }
}
