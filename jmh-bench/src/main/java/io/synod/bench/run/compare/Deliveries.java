// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import org.HdrHistogram.Histogram;

import io.synod.bench.load.SubscriberMain;

/**
 * What the subscribers of a case have measured.
 *
 * @param delaysNs   from the time at which a command was due to its delivery.
 * @param lagNs      how far the slowest subscriber was behind the schedule when the measurement ended.
 * @param replayRate commands per second of a replay; NaN if there was none.
 */
record Deliveries(Histogram delaysNs, long lagNs, double replayRate)
{
    static Deliveries none()
    {
        return ofReplay(Double.NaN);
    }

    static Deliveries ofReplay(final double rate)
    {
        return new Deliveries(new Histogram(3), 0, rate);
    }

    boolean keepsUp()
    {
        return lagNs <= SubscriberMain.MAX_LAG_NS;
    }

    /** Infinite if the subscribers fell behind, because the delay then depends on how long the load runs. */
    double micros(final double percentile)
    {
        if (!keepsUp())
        {
            return Double.POSITIVE_INFINITY;
        }
        return delaysNs.getTotalCount() == 0 ? Double.NaN : delaysNs.getValueAtPercentile(percentile) / 1e3;
    }
}
