// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.synod.simulation.LogsSimulation;

/**
 * Runs the simulation scenario {@code transactions}, which tests the partitioned store in a {@link LogsSimulation}. The
 * seed chooses the workload as well as the faults.
 */
public final class TransactionSeeds
{
    /**
     * What a run has found.
     *
     * @param failure   a description of the failure; null if the run passed.
     * @param invariant the name of the workload that failed; null if the run passed.
     * @param faults    how often each kind of fault occurred.
     */
    public record Result(String failure, String invariant, Map<String, Integer> faults)
    {
        public static Result of(final String workload, final long seed, final LogsSimulation simulation)
        {
            final String failure = simulation.findFailure(seed).orElse(null);
            return new Result(failure, failure == null ? null : workload, simulation.faults());
        }
    }

    private static final List<String> WORKLOADS =
        List.of("list-append", "bank", "registers", "bank with restores", "list-append", "bank", "contention");

    private TransactionSeeds()
    {
    }

    public static Result run(final long seed)
    {
        return run(seed, null);
    }

    /** Returns a workload, chosen by the seed, that also works when the simulation includes consensus. */
    public static LogsSimulation withConsensus(final long seed)
    {
        return seed % 2 == 0 ?
            new BankSimulation(seed, false, true).simulation() : new ListSimulation(seed, seed % 4 == 1).simulation();
    }

    /** Runs one seed. The trace goes to {@code lines}, unless that is null. */
    public static Result run(final long seed, final Consumer<String> lines)
    {
        final String workload = WORKLOADS.get(Math.floorMod(seed, WORKLOADS.size()));
        // Most runs do not simulate consensus, which lets them try many more schedules in the same time. The workloads
        // with restores or with a latency limit cannot run with consensus at all.
        final boolean hasConsensus =
            Math.floorMod(seed, 5) == 2 && !"bank with restores".equals(workload) && !"contention".equals(workload);
        final LogsSimulation simulation = switch (workload)
        {
            case "list-append" -> new ListSimulation(seed, true).simulation();
            case "registers" -> new ListSimulation(seed, false).simulation();
            case "contention" -> ContentionSimulation.simulation();
            default -> new BankSimulation(seed, !"bank".equals(workload), hasConsensus).simulation();
        };
        return Result.of(workload, seed, (hasConsensus ? simulation : simulation.withoutConsensus()).trace(lines));
    }
}
