// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;
import java.util.stream.Stream;

/** The table of a comparison: a column for each contender, a row for each case, and a result for each round. */
record Results(List<String> contenders, List<Case> cases, List<Result> all)
{
    /** The rounds of one cell; empty if it was not measured. */
    List<Result> of(final Case row, final String contender)
    {
        return all.stream().filter(each -> each.row().equals(row) && each.spec().contender().equals(contender))
            .toList();
    }

    /** All results, by row and then by column. */
    Stream<Result> inTableOrder()
    {
        return cases.stream().flatMap(row -> contenders.stream().flatMap(name -> of(row, name).stream()));
    }

    double median(final Metric metric, final Case row, final String contender)
    {
        return Metric.median(of(row, contender), metric::of);
    }
}
