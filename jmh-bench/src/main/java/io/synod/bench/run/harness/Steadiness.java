// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.ArrayList;
import java.util.List;

/** Decides from periodic samples whether a cluster is warm: its JIT compilers are nearly idle and its rate steady. */
public final class Steadiness
{
    /**
     * The number of recent sample intervals that are evaluated. The rate in the older half of them is compared with the
     * rate in the newer half.
     */
    private static final int INTERVALS = 4;
    /** The share of one CPU that the compilers of all processes may use together. They never stop completely. */
    private static final double MAX_COMPILING = 0.08;
    private static final double MAX_RATE_CHANGE = 0.15;

    private final List<Sample> samples = new ArrayList<>();

    private record Sample(long atNs, long acks, long compilersNs)
    {
        double rateSince(final Sample earlier)
        {
            return (acks - earlier.acks) / (double)(atNs - earlier.atNs);
        }
    }

    /** Adds a sample. Both counts are totals since the processes started. */
    public void add(final long atNs, final long acks, final long compilersNs)
    {
        samples.add(new Sample(atNs, acks, compilersNs));
    }

    public boolean isSteady()
    {
        final int last = samples.size() - 1;
        if (last < INTERVALS)
        {
            return false;
        }
        final Sample from = samples.get(last - INTERVALS);
        final Sample middle = samples.get(last - INTERVALS / 2);
        final Sample to = samples.get(last);
        // The compilers' total CPU time drops when an idle compiler thread exits. Such a drop hides the work of the
        // remaining threads, so the cluster does not count as steady if the difference is negative.
        final long compilingNs = to.compilersNs - from.compilersNs;
        final double earlier = middle.rateSince(from);
        return compilingNs >= 0 && compilingNs <= MAX_COMPILING * (to.atNs - from.atNs) &&
            earlier > 0 && Math.abs(to.rateSince(middle) - earlier) <= MAX_RATE_CHANGE * earlier;
    }
}
