// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.ArrayList;
import java.util.List;

import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.WarmUp;

/** The options that select the rows of the section {@code range}. */
final class RangeOptions
{
    @Option(
        names = "--rows", split = ",", paramLabel = "WORDS",
        description = "The rows of the section range, which is then the default of --sections. A row has three " +
            "words, as in fsync-300-warm: written, fsync (both embedded) or remote; a number in flight, single, " +
            "listener or idle; and warm or cold. A row that has a target also has the word target. Fewer words, as " +
            "in written-target, select all rows that have them (default: warm,cold).")
    List<String> selectors = List.of("warm", "cold");

    @Option(
        names = "--in-flight", split = ",", paramLabel = "COUNT",
        description = "The loads of the section range, per client or embedded member (default: 1,30,300,4000).")
    private List<Integer> loads = List.of(1, 30, 300, 4000);

    @Option(
        names = "--credentials", split = ",", paramLabel = "WORDS",
        description = "The rows in which Synod also runs with credentials, selected as by --rows, or none " +
            "(default: fsync-warm,remote-warm).")
    private List<String> credentials = List.of("fsync-warm", "remote-warm");

    @Option(
        names = "--starts", paramLabel = "ROUNDS",
        description = "Turns per system in a cold row, each on a new cluster (default: ${DEFAULT-VALUE}).")
    int starts = 3;

    @Option(names = "--cold-seconds", description = "Measured seconds per cold turn (default: ${DEFAULT-VALUE}).")
    int coldSeconds = WarmUp.FIRST_SECONDS;

    /** Checks the options, and returns the selected rows in the order of running. */
    List<RangeRow> rows()
    {
        loads.forEach(load -> Scenario.requireRange("--in-flight", load, 1, Load.MAX_WINDOW));
        Scenario.requirePositive("--starts", starts);
        Scenario.requirePositive("--cold-seconds", coldSeconds);
        selectors.forEach(selector -> requireRow("--rows", selector));
        credentials.stream().filter(selector -> !"none".equals(selector))
            .forEach(selector -> requireRow("--credentials", selector));
        return RangeRow.all(loads).stream().filter(row -> isSelected(row, selectors)).toList();
    }

    boolean hasCredentials(final RangeRow row)
    {
        return row.kind() == RangeRow.Kind.LOAD && isSelected(row, credentials);
    }

    private void requireRow(final String option, final String selector)
    {
        final List<RangeRow> all = RangeRow.all(loads);
        Scenario.require(all.stream().anyMatch(row -> isSelected(row, List.of(selector))),
            option + "=" + selector + " selects no row; use the word target, or words of " + all);
    }

    private static boolean isSelected(final RangeRow row, final List<String> selectors)
    {
        final List<String> words = new ArrayList<>(row.words());
        if (!RangeTarget.of(row).isEmpty())
        {
            words.add("target");
        }
        return selectors.stream().anyMatch(selector -> words.containsAll(List.of(selector.split("-", -1))));
    }
}
