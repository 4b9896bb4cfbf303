// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;
import io.synod.transport.MachineStep;

/**
 * An operator's request about a step of a state machine. It is sent to the main log, because the replica of a named log
 * may have stopped.
 *
 * @param logId   0 for the main log.
 * @param isOrder whether the member is to skip the step. Otherwise it only reports where it stands.
 */
@Internal
public record SkipRequest(int logId, MachineStep step, boolean isOrder)
{
}
