// SPDX-License-Identifier: Apache-2.0
package io.synod;

import io.synod.failure.Reason;

/**
 * Signals that a conditional append has lost to another command. Nothing was appended, and no reader gets the command.
 * Read the log through {@link #sequence}, and decide again.
 */
public final class ConflictException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final long sequence;

    /**
     * Creates an exception that names the winner.
     *
     * @param sequence see {@link #sequence}.
     */
    public ConflictException(final long sequence)
    {
        super(Reason.CONFLICT, "nothing was appended, because command " + sequence + " violates the condition: " +
            "read the log through that command, and decide again");
        this.sequence = sequence;
    }

    /** Returns the sequence of the latest command that violated the condition. That command is in the log. */
    public long sequence()
    {
        return sequence;
    }
}
