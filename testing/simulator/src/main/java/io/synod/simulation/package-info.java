// SPDX-License-Identifier: Apache-2.0

/**
 * Deterministic simulation tests for your state machines: see {@link io.synod.simulation.Simulation}.
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link Seeds}, {@link Simulation}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link LogsHost}, {@link LogsSimulation}, {@link Program}, {@link ProgramHost}</dd>
 * </dl>
 * May import {@code io.synod.simulator} and the packages below it.
 */
package io.synod.simulation;
