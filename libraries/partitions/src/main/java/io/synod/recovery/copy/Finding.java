// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery.copy;

import java.util.Locale;

/**
 * One line of a recovery's report.
 *
 * @param subject the id of a transaction, or the name of a log.
 * @param text    what happened, for the operator.
 */
public record Finding(Kind kind, String subject, String text)
{
    /** The kind of a finding. Its name is the first word of the line in the report. */
    public enum Kind
    {
        /** A transaction was applied in some partitions, and its writes to others are lost. */
        PARTIAL,
        /**
         * One log contains the effects of commands that another log has lost, or the reverse. The lost changes cannot
         * be listed individually.
         */
        GAP,
        /** A check was not possible. */
        UNCHECKED,
        /** A prepared transaction was committed, because its decision survived. */
        COMMITTED,
        /** A prepared transaction was aborted. */
        ABORTED,
        /** The split of a store's partition was completed or cancelled. */
        SPLIT,
        /** Messages that the target log had lost, but the sender still had, were delivered again. */
        RESENT,
        /** An offset beyond the end of its log was moved back. */
        OFFSET,
        /** A consumer group has sent dead letters, and at least as many have survived. */
        LETTERS;

        /** Whether the application's data may be inconsistent. */
        public boolean needsReview()
        {
            return this == PARTIAL || this == GAP || this == UNCHECKED;
        }
    }

    @Override
    public String toString()
    {
        return kind.name().toLowerCase(Locale.ROOT) + ": " + text;
    }
}
