// SPDX-License-Identifier: Apache-2.0
/**
 * The response to requests that name no existing state machine. Both the code that sends it and the code that reads it
 * use this package.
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
