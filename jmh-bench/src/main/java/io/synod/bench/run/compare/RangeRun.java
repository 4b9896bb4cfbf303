// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;

/** Runs the rows of the section {@code range} on one cluster. */
interface RangeRun
{
    /** Prepares the turns of a warm row. */
    void warmUp(RangeRow row, BenchOptions options);

    /** Measures the row of the last warm-up, or a cold row on a cluster that has had no load. */
    Sample turn(RangeRow row, int round, int seconds) throws IOException;
}
