// SPDX-License-Identifier: Apache-2.0
package io.synod;

import io.synod.failure.Reason;

/**
 * Thrown when the next command of a {@link Subscription} has been truncated from the log. Subscribe again from
 * {@link #firstSequence}. An application that depends on the missing commands must first load a snapshot of its state.
 */
public final class LogTruncatedException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final long wantedSequence;
    private final long firstSequence;

    /**
     * Creates an exception that describes the gap.
     *
     * @param wantedSequence the sequence of the missing command.
     * @param firstSequence  the sequence of the first command that can still be read.
     */
    public LogTruncatedException(final long wantedSequence, final long firstSequence)
    {
        super(Reason.TRUNCATED, "command " + wantedSequence + " is no longer in the log, which starts at command " +
            firstSequence + ": subscribe from " + firstSequence +
            ", or load a snapshot first and subscribe from the command after it");
        this.wantedSequence = wantedSequence;
        this.firstSequence = firstSequence;
    }

    /** Returns the sequence that the subscription needed next, which is less than {@link #firstSequence}. */
    public long wantedSequence()
    {
        return wantedSequence;
    }

    /** Returns the first sequence that is still readable. More may be truncated before you subscribe again. */
    public long firstSequence()
    {
        return firstSequence;
    }
}
