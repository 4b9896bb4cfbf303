// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.synod.MachineKind;
import io.synod.recovery.copy.Finding;
import io.synod.simulation.LogsHost;
import io.synod.simulation.SimulatedCopy;

/** What the simulations of recoveries have in common. */
public final class Disasters
{
    /** What a run has found, for the runner of mutants. */
    public record Result(String failure, String invariant)
    {
        public static Result of(final String failure)
        {
            return new Result(failure, failure == null ? null : "recovery");
        }
    }

    private Disasters()
    {
    }

    /** Repeats a step until the faults end. Its future may fail, because recoveries end requests in many ways. */
    public static CompletableFuture<?> repeat(
        final LogsHost host, final int mostPauseMs, final Supplier<CompletableFuture<?>> step)
    {
        return host.after(Duration.ofNanos(1_000L * host.random().nextInt(1_000 * mostPauseMs)))
            .thenCompose(due -> !host.isFaultPeriod() ? CompletableFuture.completedFuture(null) :
                step.get().handle((result, failure) -> null)
                    .thenCompose(done -> repeat(host, mostPauseMs, step).thenApply(end -> null)));
    }

    /** Takes copies that lag by a few entries, or by many. */
    public static List<SimulatedCopy> survive(final LogsHost host)
    {
        return SimulatedCopy.ofAll(host, 2 << host.random().nextInt(7));
    }

    /** Resolves and restores the copies, and returns the report. */
    public static List<Finding> recover(
        final LogsHost host, final List<SimulatedCopy> copies, final Map<String, MachineKind> kinds)
    {
        final List<Finding> findings = Resolution.resolve(copies, kinds);
        findings.forEach(finding -> host.tell(finding.toString()));
        SimulatedCopy.restore(host, copies);
        return findings;
    }

    /** Keeps later recoveries from losing what the logs have now. */
    public static void keepAll(final LogsHost host)
    {
        SimulatedCopy.restore(host, SimulatedCopy.ofAll(host, 0));
    }

    public static void check(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new AssertionError(otherwise);
        }
    }
}
