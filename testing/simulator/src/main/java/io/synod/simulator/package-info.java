// SPDX-License-Identifier: Apache-2.0

/**
 * A whole cluster in one thread, with virtual time and faults.
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link ProgramLog}</dd>
 * </dl>
 * May import everything but {@code tools} and {@code bench}.
 */
package io.synod.simulator;
