// SPDX-License-Identifier: Apache-2.0
/**
 * Several state machines on one log.
 *
 * <pre>
 *   MachineLog --"bank" + command--&gt; the log --&gt; StateMachines --command--&gt; the machine named "bank"
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link MachineLog}, {@link MachineName}, {@link MainMachine}, {@link StateMachines}</dd>
 * </dl>
 * May import: {@code io.synod}, {@code io.synod.spi} and the packages below this one, nothing else of Synod.
 */
package io.synod.machines;
