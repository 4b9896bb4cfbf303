// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.function.Consumer;
import java.util.function.IntPredicate;

import io.synod.annotation.Internal;

/** The name of {@link SimRun} in older releases. This class only delegates, and is kept for compatibility. */
@Internal
public final class Simulation
{
    private Simulation()
    {
    }

    public static SimReport run(final long seed)
    {
        return SimRun.run(seed);
    }

    public static SimReport run(final SimOptions options, final IntPredicate isKept, final Consumer<String> lines)
    {
        return SimRun.run(options, isKept, lines);
    }
}
