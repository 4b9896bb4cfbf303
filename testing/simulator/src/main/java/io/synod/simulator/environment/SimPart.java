// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/** A simulated component, with its own source of randomness. */
public abstract class SimPart
{
    public final SimOptions options;
    public final EventQueue events;
    public final SimRandom random;

    public SimPart(final SimOptions options, final EventQueue events, final SimRandom random)
    {
        this.options = options;
        this.events = events;
        this.random = random;
    }
}
