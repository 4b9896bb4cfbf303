// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.cost;

import java.util.List;
import java.util.Map;

import io.synod.bench.cost.Counts;
import io.synod.bench.run.harness.Median;

/**
 * What a command has cost one system during one period.
 *
 * @param rate        commands per second.
 * @param processes   the counts per command, by the name of the process. {@link #MEMBERS} has the members' sum.
 * @param deviceBytes per command, what the disk has received from the whole machine; NaN if unknown.
 */
record Cost(CostScenario scenario, String system, double rate, Map<String, Counts> processes, double deviceBytes)
{
    static final String MEMBERS = "members";
    static final String CLIENT = "client";
    static final String SUBSCRIBER = "subscriber";

    /** The median of each count of a process. */
    static Counts median(final List<Cost> periods, final String process)
    {
        return Counts.of(count -> Median.of(periods, each -> each.processes.get(process).get(count)));
    }
}
