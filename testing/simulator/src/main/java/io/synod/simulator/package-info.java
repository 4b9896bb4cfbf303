// SPDX-License-Identifier: Apache-2.0

/**
 * A whole cluster in one thread, with virtual time and faults. The internal packages below this one build on each
 * other in this order: {@code check} and {@code plan}; {@code environment}; {@code cluster}; {@code workload},
 * {@code application} and {@code catalog}; {@code run}.
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link ProgramLog}</dd>
 * </dl>
 * May import the log's API.
 */
package io.synod.simulator;
