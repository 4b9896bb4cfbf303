// SPDX-License-Identifier: Apache-2.0
package io.synod;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/**
 * Reports that a state machine threw an exception, which is this exception's cause, or did not read a snapshot to its
 * end. The member has stopped, because the state may be partly updated. The message explains how to recover.
 */
public final class StateMachineFault extends RuntimeException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    private final long sequence;

    /**
     * Creates the fault. Only the node needs to call this.
     *
     * @param sequence the sequence of the failed command.
     * @param message  explains how to recover.
     * @param cause    the state machine's exception; null if it threw none.
     */
    public StateMachineFault(final long sequence, final String message, final Throwable cause)
    {
        super(message, cause);
        this.sequence = sequence;
    }

    /**
     * Returns the sequence of the command that could not be applied.
     *
     * @return for a failed timer or snapshot, the sequence of the preceding command, or 0 if there was none.
     */
    public long sequence()
    {
        return sequence;
    }

    @Override
    public Reason reason()
    {
        return Reason.FAULTED;
    }
}
