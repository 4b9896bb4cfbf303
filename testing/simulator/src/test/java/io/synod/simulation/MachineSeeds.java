// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;

import io.synod.simulator.plan.MachineSettings;

/** Runs seeds with a right bank on each member, for mistakes that only the answers of a state machine show. */
public final class MachineSeeds
{
    private static final int EACH = 20;

    /** What a run found, and a word for the broken invariant; both null if it found nothing. */
    public record Result(String failure, String invariant)
    {
    }

    private MachineSeeds()
    {
    }

    public static Result run(final long seed)
    {
        final Workload workload = new Workload(
            ClientGroup.draw(List.of(new ClientGroup(3, Bank::randomTransfer)), seed, EACH),
            ClientGroup.draw(List.of(new ClientGroup(2, Bank::randomQuery)), -seed, EACH),
            List.of(),
            Bank::text);
        final Failure failure = new SeedTrial<>(seed, new MachineSettings(3, true, false, true, false,
            false), new Code<>(
            SlowBank::new,
            List.of(new Invariant<SlowBank>("money is neither made nor lost", bank -> bank.total() == Bank.TOTAL))),
            null, workload).run(number -> true, null);
        return failure == null ? new Result(null, null) : new Result(failure.getMessage(), "answers");
    }
}
