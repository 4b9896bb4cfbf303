// SPDX-License-Identifier: Apache-2.0

/**
 * Deterministic simulation tests for your state machines: see {@link io.synod.simulation.Simulation}.
 * <p>
 * May import {@code io.synod.simulator} and all that it may import.
 */
package io.synod.simulation;
