// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** The state in a {@link SkipStatus}. The ordinal is the wire encoding. */
@Internal
public enum SkipState
{
    /** The member has no replica of the log, or no state machine. */
    NO_MACHINE,
    NOT_REACHED,
    APPLIED,
    /** The state machine has thrown an exception in the step, or is stuck in it. */
    FAILED,
    /** The member has stored that it skips the step. */
    SKIPPED,
    /** As {@link #SKIPPED}, but the state machine has begun the step, so the member needs a restart. */
    SKIPPED_AFTER_RESTART;

    public boolean isSkipped()
    {
        return this == SKIPPED || this == SKIPPED_AFTER_RESTART;
    }
}
