// SPDX-License-Identifier: Apache-2.0
/**
 * The answer to commands that no state machine gets, for all who may see it.
 *
 * <pre>
 *   StateMachines --NoMachine--&gt; MachineLog, Store, LargeMap
 * </pre>
 *
 * May import: {@code io.synod}, nothing else of Synod.
 */
@Internal
package io.synod.machines.refusal;

import io.synod.annotation.Internal;
