// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.support.FilteredView;

/**
 * A reader's position in a log. Store this instead of a bare sequence. Sequences are reused when a log is dropped and
 * created again, or restored from a backup, so a reader that resumes at a bare sequence could skip commands. {@link
 * Start#position(LogPosition)} checks that the log still has the last command that the reader consumed, and
 * that the reader still has the filter with which it has reached the position.
 * <pre>{@code
 * log.listen(Start.position(LogPosition.parse(load())), codec,
 *     message -> save(message.value(), message.position(log).toString()));
 * }</pre>
 *
 * @param logId        the {@linkplain OrderedLog#logId id of the log}, or {@link #UNKNOWN_LOG}.
 * @param nextSequence the sequence of the next command to read, at least 1.
 * @param timeNs the replicated time of the command before {@code nextSequence}, or {@link #UNKNOWN_TIME}.
 * @param filterId     a hash of the reader's {@linkplain OrderedLog#filter filter}, or {@link #NO_FILTER}.
 */
public record LogPosition(int logId, long nextSequence, long timeNs, int filterId)
{
    /** The log id of a position that was stored as a bare sequence. */
    public static final int UNKNOWN_LOG = -1;

    /** The value of {@code timeNs} if the reader has not read the command before the position. */
    public static final long UNKNOWN_TIME = 0;

    /** The value of {@code filterId} if a reader with any filter, or without one, may resume at the position. */
    public static final int NO_FILTER = 0;

    private static final int MAX_TEXT_LENGTH = 50;
    private static final Pattern TEXT =
        Pattern.compile("([0-9]{1,19})(?:@(-1|[0-9]{1,10})/([0-9]{1,19})(?:/([0-9a-z]{1,6}))?)?");

    /** Throws {@link IllegalArgumentException} for a value that is out of range. */
    public LogPosition
    {
        if (logId < UNKNOWN_LOG || nextSequence < 1 || timeNs < 0)
        {
            throw new IllegalArgumentException("a position needs logId >= -1, nextSequence >= 1 and timeNs >= 0, " +
                "not " + logId + ", " + nextSequence + " and " + timeNs);
        }
        if (filterId < 0)
        {
            throw new IllegalArgumentException("a position needs filterId >= 0, not " + filterId);
        }
    }

    /** Creates a position without a filter. */
    public LogPosition(final int logId, final long nextSequence, final long timeNs)
    {
        this(logId, nextSequence, timeNs, NO_FILTER);
    }

    /**
     * Returns the position after a command, for a {@link CommandHandler}. With a codec, use {@link Message#position}.
     *
     * @param log      the log or view that delivered the command.
     * @param sequence the sequence of the last command that the reader has consumed.
     * @param timeNs   the time of that command.
     */
    public static LogPosition after(final OrderedLog log, final long sequence, final long timeNs)
    {
        return new LogPosition(log.logId(), sequence + 1, timeNs, filterIdOf(log));
    }

    static int filterIdOf(final OrderedLog log)
    {
        return ForwardingLog.unwrap(log) instanceof FilteredView view ? view.filterId() : NO_FILTER;
    }

    /**
     * Returns the position after a command of a log that is not filtered.
     *
     * @param logId    from {@link OrderedLog#logId}.
     * @param sequence the sequence of the last command that the reader has consumed.
     * @param timeNs   the time of that command.
     */
    public static LogPosition after(final int logId, final long sequence, final long timeNs)
    {
        return new LogPosition(logId, sequence + 1, timeNs);
    }

    /**
     * Returns a position without a log id or a time. It can be checked only against the end of the log.
     *
     * @param nextSequence the sequence of the next command to read, at least 1.
     */
    public static LogPosition ofSequence(final long nextSequence)
    {
        return new LogPosition(UNKNOWN_LOG, nextSequence, UNKNOWN_TIME);
    }

    /**
     * Reads the result of {@link #toString}, or a bare sequence.
     *
     * @throws IllegalArgumentException if the text is neither.
     */
    public static LogPosition parse(final String text)
    {
        final Matcher parts = TEXT.matcher(text);
        if (!parts.matches())
        {
            throw new IllegalArgumentException("a position must be SEQUENCE or SEQUENCE@LOG/TIME, in decimal " +
                "numbers, and only the latter may be followed by /FILTER");
        }
        final long nextSequence = Long.parseLong(parts.group(1));
        final int filterId = parts.group(4) == null ? NO_FILTER : Integer.parseInt(parts.group(4), Character.MAX_RADIX);
        return parts.group(2) == null ? ofSequence(nextSequence) :
            new LogPosition(Integer.parseInt(parts.group(2)), nextSequence, Long.parseLong(parts.group(3)), filterId);
    }

    /**
     * Returns this position for a reader with another filter. That reader does not get the earlier commands that only
     * its new filter matches.
     */
    public LogPosition withoutFilter()
    {
        return new LogPosition(logId, nextSequence, timeNs);
    }

    /**
     * Returns the text form, which has at most 50 ASCII characters, such as {@code 17@3/1798000000000000000}. Later
     * releases can parse it.
     */
    @Override
    public String toString()
    {
        if (filterId != NO_FILTER)
        {
            final String text =
                nextSequence + "@" + logId + "/" + timeNs + "/" + Integer.toString(filterId, Character.MAX_RADIX);
            // Only a sequence of 13 or more digits can leave no space for the filter.
            return text.length() <= MAX_TEXT_LENGTH ? text : withoutFilter().toString();
        }
        return logId == UNKNOWN_LOG && timeNs == UNKNOWN_TIME ?
            Long.toString(nextSequence) : nextSequence + "@" + logId + "/" + timeNs;
    }
}
