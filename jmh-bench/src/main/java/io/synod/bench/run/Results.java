// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;
import java.util.stream.Stream;

/**
 * The results of a comparison, as a table. It has a column for each compared system (contender) and a row for each
 * case. Each cell contains one result per round.
 */
record Results(List<String> contenders, List<Case> cases, List<Result> all)
{
    /** The results in one cell of the table, one per round; empty if the cell was not measured. */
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
