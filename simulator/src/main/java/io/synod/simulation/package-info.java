// SPDX-License-Identifier: Apache-2.0

/**
 * Deterministic simulation tests for your state machines: see {@link io.synod.simulation.Simulation}.
 * <p>
 * May import {@code io.synod.simulator} and all below it.
 */
package io.synod.simulation;
