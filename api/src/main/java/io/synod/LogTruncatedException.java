// SPDX-License-Identifier: Apache-2.0
package io.synod;

import io.synod.failure.Reason;

/**
 * Thrown when the next command of a {@link Subscription} has been truncated from the log. An application that depends
 * on the missing commands must load a snapshot of its state, and subscribe from the command after it. Any other can
 * subscribe again from {@link Start#oldest} or {@link Start#now}. A named subscription skips the gap with {@link
 * OrderedLog#subscribe(String, long, CommandHandler)}.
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
            firstSequence + ", because retention has deleted it. If your state depends on the missing commands, load " +
            "a snapshot of it and subscribe from the command after that. Otherwise subscribe from " +
            "Start.oldest(), or move a named subscription to a later sequence");
        this.wantedSequence = wantedSequence;
        this.firstSequence = firstSequence;
    }

    /** Returns the sequence that the subscription needed next, which is less than {@link #firstSequence}. */
    public long wantedSequence()
    {
        return wantedSequence;
    }

    /**
     * Returns the first sequence that was readable when the gap was found. In a busy log, it is often truncated too by
     * the time you subscribe again. {@link Start#oldest} follows such truncations.
     */
    public long firstSequence()
    {
        return firstSequence;
    }
}
