// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.SplittableRandom;

import io.synod.role.Limits;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.OptionVariants;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.run.SimRun;

/**
 * Runs seeds whose disks are so small that all of them are full soon, and stay so. In half of the runs the whole log is
 * kept until an operator sets {@code retention.bytes} and starts the members again.
 */
public final class FullDisks
{
    private static final int SEGMENT_LENGTH = 4096;
    private static final int MAX_SLOTS = 8;
    private static final int SEGMENTS = Integer.getInteger("segments", 12);

    private FullDisks()
    {
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        return SimRun.run(withRemainder(options(seed)), number -> true, null);
    }

    /** Varies the space that whole journal files leave. A snapshot that fits there needs no reserve. */
    private static SimOptions withRemainder(final SimOptions options)
    {
        final long size = options.disks().size() + new SplittableRandom(options.seed()).nextInt(SEGMENT_LENGTH);
        return options.withDisks(OptionVariants.withSize(options.disks(), SEGMENT_LENGTH, size));
    }

    /** Decided marks are as rare as by default, so that a crash leaves many slots undecided again. */
    static SimOptions options(final long seed)
    {
        final SimOptions drawn = SimOptions.draw(seed);
        final Limits limits = drawn.limits();
        // What is undecided cannot be truncated: it must be the smaller part of the log.
        final Limits shortWindow = new Limits(Math.min(limits.windowSlots(), MAX_SLOTS), limits.windowBytes(),
            limits.maxBatchLength(), limits.maxCommandLength(), limits.maxSessions(), limits.rememberedRequests(),
            limits.fetchSlots(), Limits.defaults().decidedMarkSlots());
        return drawn.withLimits(shortWindow)
            .withDisks(OptionVariants.withSize(drawn.disks(), SEGMENT_LENGTH, SEGMENTS * (long)SEGMENT_LENGTH));
    }

    /** Prints what seeds come to: from, to. */
    public static void main(final String[] args)
    {
        if (args.length == 1)
        {
            SimRun.run(withRemainder(options(Long.parseLong(args[0]))), number -> true, System.out::println);
            return;
        }
        for (long seed = Long.parseLong(args[0]); seed < Long.parseLong(args[1]); seed++)
        {
            final SimReport report = run(seed);
            System.out.println(seed + " " + report.failure() + " " + report.truncations() + " " + report.commands());
        }
    }
}
