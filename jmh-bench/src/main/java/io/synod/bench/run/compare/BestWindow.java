// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.List;
import java.util.function.IntToDoubleFunction;

/** Finds the number of commands in flight at which a system is fastest. The trials are not part of any result. */
final class BestWindow
{
    /** The length of one trial. */
    static final int SECONDS = 1;

    private BestWindow()
    {
    }

    /** Tries each window twice, the second time in reverse order, so that a steady drift favors none. */
    static int of(final List<Integer> windows, final IntToDoubleFunction rateAt)
    {
        final int count = windows.size();
        final double[] sums = new double[count];
        for (int trial = 0; count > 1 && trial < 2 * count; trial++)
        {
            final int index = trial < count ? trial : 2 * count - 1 - trial;
            sums[index] += rateAt.applyAsDouble(windows.get(index));
        }
        int best = 0;
        for (int index = 1; index < count; index++)
        {
            best = sums[index] > sums[best] ? index : best;
        }
        return windows.get(best);
    }
}
