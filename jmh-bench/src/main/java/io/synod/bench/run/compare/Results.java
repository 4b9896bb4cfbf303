// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.synod.bench.run.harness.Interval;
import io.synod.bench.run.harness.Median;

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
        return Median.of(of(row, contender), metric::of);
    }

    Interval ratio(final Metric metric, final Case row, final String contender, final String other)
    {
        return Interval.ofRatio(of(row, contender), of(row, other), metric::of);
    }

    /** The cases that only append, with the contenders that have results for them. */
    Results appends()
    {
        return only(cases.stream().filter(row -> !row.isBroadcast()).toList());
    }

    /** The broadcasts by rate and subscribers, and then the replay, with the contenders that have results for them. */
    Results broadcasts()
    {
        return only(cases.stream().filter(Case::isBroadcast)
            .sorted(Comparator.comparing((Case row) -> row.audience().isReplay())
                .thenComparing(row -> row.load().rate()).thenComparing(row -> row.audience().processes())
                .thenComparing(row -> row.audience().subscribers())).toList());
    }

    /** The first contender is always included, because the ratios refer to it. */
    private Results only(final List<Case> rows)
    {
        return new Results(contenders.stream().filter(name ->
            name.equals(contenders.get(0)) || rows.stream().anyMatch(row -> !of(row, name).isEmpty())).toList(),
            rows, all);
    }
}
