// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

/** The packet and latency counters that a ZooKeeper server reports. */
final class ServerCounts
{
    private long received;
    private long sent;
    private long answers;
    private long latencyNs;
    private long minNs = Long.MAX_VALUE;
    private long maxNs;

    void onReceived()
    {
        received++;
    }

    void onSent()
    {
        sent++;
    }

    void onAnswer(final long tookNs)
    {
        answers++;
        latencyNs += tookNs;
        minNs = Math.min(minNs, tookNs);
        maxNs = Math.max(maxNs, tookNs);
    }

    void reset()
    {
        received = 0;
        sent = 0;
        answers = 0;
        latencyNs = 0;
        minNs = Long.MAX_VALUE;
        maxNs = 0;
    }

    long received()
    {
        return received;
    }

    long sent()
    {
        return sent;
    }

    /** The average latency in milliseconds, which is also the unit of the minimum and the maximum. */
    double averageLatency()
    {
        return answers == 0 ? 0 : latencyNs / 1e6 / answers;
    }

    long minLatency()
    {
        return answers == 0 ? 0 : minNs / 1_000_000;
    }

    long maxLatency()
    {
        return maxNs / 1_000_000;
    }
}
