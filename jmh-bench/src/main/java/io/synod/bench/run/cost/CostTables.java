// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.cost;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.bench.cost.Count;
import io.synod.bench.cost.Counts;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Interval;
import io.synod.bench.run.harness.Median;

import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.rounded;
import static io.synod.bench.run.harness.Text.row;

/**
 * The Markdown tables of {@code synod bench cost}.
 *
 * @param measured the periods of each scenario and system.
 */
record CostTables(List<List<Cost>> measured)
{
    String text()
    {
        return Stream.of(CostScenario.values()).map(this::counts).collect(Collectors.joining()) + singleCommands() +
            diskBytes();
    }

    private String counts(final CostScenario scenario)
    {
        final String rows = measured.stream().filter(periods -> periods.get(0).scenario() == scenario)
            .flatMap(periods -> periods.get(0).processes().keySet().stream().map(name -> counts(periods, name)))
            .collect(Collectors.joining());
        return rows.isEmpty() ? "" :
            header(scenario.title, "Process", Stream.of(Count.values()).map(count -> count.title).toList()) + rows +
            "\n";
    }

    private static String counts(final List<Cost> periods, final String process)
    {
        final Counts median = Cost.median(periods, process);
        final String system =
            Build.title(periods.get(0).system()) + ", " + rounded(Median.of(periods, Cost::rate), "/s");
        return row(Cost.MEMBERS.equals(process) ? system : "", process,
            Stream.of(Count.values()).map(median::get).map(value -> value == 0 ? "0" : rounded(value, "")).toList());
    }

    private String singleCommands()
    {
        final List<Count> counts = List.of(Count.DATAGRAMS, Count.WAKE_UPS, Count.DUTY_CYCLES);
        final String rows = measured.stream().filter(periods -> periods.get(0).scenario().isOneInFlight())
            .map(periods -> row(periods.get(0).scenario().title, Build.title(periods.get(0).system()),
                counts.stream().map(count -> Interval.of(periods.stream()
                    .mapToDouble(each -> each.processes().get(Cost.MEMBERS).get(count))).describe()).toList()))
            .collect(Collectors.joining());
        return rows.isEmpty() ? "" : header("All members, per command (95% confidence interval)", "System",
            counts.stream().map(count -> count.title).toList()) + rows + "\n";
    }

    private String diskBytes()
    {
        final String rows = measured.stream().filter(periods -> periods.get(0).scenario().isFullLoad())
            .map(periods -> row(periods.get(0).scenario().title, Build.title(periods.get(0).system()),
                perByte(periods, each -> each.processes().get(Cost.MEMBERS).get(Count.DISK_BYTES)),
                perByte(periods, Cost::deviceBytes)))
            .collect(Collectors.joining());
        return rows.isEmpty() ? "" : header("Bytes to disk per byte and member (95% confidence interval)", "System",
            "Sent by the members", "Received by the device") + rows + "\n";
    }

    private String perByte(final List<Cost> periods, final ToDoubleFunction<Cost> bytes)
    {
        final int stored = periods.get(0).scenario().storedBytes();
        return Interval.of(periods.stream().mapToDouble(bytes).map(each -> each / stored)).describe();
    }
}
