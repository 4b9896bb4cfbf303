// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

/** A simulated component, with its own source of randomness. */
abstract class SimPart
{
    final SimOptions options;
    final EventQueue events;
    final SimRandom random;

    SimPart(final SimOptions options, final EventQueue events, final SimRandom random)
    {
        this.options = options;
        this.events = events;
        this.random = random;
    }
}
