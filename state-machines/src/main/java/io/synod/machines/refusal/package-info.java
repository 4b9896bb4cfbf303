// SPDX-License-Identifier: Apache-2.0
/**
 * The response to requests that address no state machine, shared by the code that sends it and reads it.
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
