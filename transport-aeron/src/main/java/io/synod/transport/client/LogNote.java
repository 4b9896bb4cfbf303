// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * Something that a member reports about one named log.
 *
 * @param log   the log's name.
 * @param text  what the member has observed; for a note about a reader, which reader it is.
 * @param value for {@link Kind#LAG}, the number of commands that the reader has yet to process; for
 *              {@link Kind#READER_STOPPED}, the number of partitions in which it has stopped; otherwise 0.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record LogNote(Kind kind, String log, String text, long value)
{
    /** The maximum length of a name or a text. */
    public static final int MAX_LENGTH = 256;

    /**
     * The kinds of note, the most serious first. A client skips kinds that were added in a later release.
     *
     * @hidden
     */
    public enum Kind
    {
        /** Fewer than a majority of the log's replicas are reachable. */
        NO_MAJORITY,
        /** The member's replica has stopped after a fault. */
        STOPPED,
        /** The state machine of the member's replica has not returned from a call. */
        STUCK,
        /** The state of the member's replica differs from another replica's. */
        DIVERGED,
        /** The member's replica knows no leader. */
        NO_LEADER,
        /** The member's replica, or its state machine, has raised an alarm. */
        ALARM,
        /** The member should be a voter of the log, and does not have the log yet. */
        MISSING,
        /** The member's replica lacks commands that were decided more than ten seconds ago. */
        BEHIND,

        /** The member has found damaged data in its replica's files. It may have repaired it since. */
        DAMAGED,

        /** A service's migration has failed on a copy of the state, so its new version is not activated. */
        MIGRATION_FAILS,
        /** A reader, such as a consumer group, that has stopped at a record. The log itself is not affected. */
        READER_STOPPED,
        /** A reader whose lag cannot be measured at present. */
        UNKNOWN_LAG,
        /** The lag of a reader, such as a consumer group. A lag alone does not need attention. */
        LAG;

        /** Whether the note is about a reader, and not about a problem of the log. */
        public boolean isLag()
        {
            return this == READER_STOPPED || this == UNKNOWN_LAG || this == LAG;
        }
    }

    /** Shortens the texts, and replaces the characters that are unsafe on the wire or in a terminal. */
    public LogNote
    {
        log = printable(log).replace(' ', '?');
        text = printable(text);
    }

    private static String printable(final String text)
    {
        return Alarm.causeOf(text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) : text);
    }
}
