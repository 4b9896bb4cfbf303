// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Why the leader has not stored a command. A rejection is a number from 2^61 on, which takes the place of the request's
 * sequence in the session table and in snapshots. A retry therefore gets the same rejection from any leader.
 * <p>
 * The body of a {@link EntryKind#REJECTION} entry is {@code sessionId(8) firstRequestId(8) rejection(8) count(8)},
 * little-endian. Like sequences, the numbers of an atomic append's requests are consecutive; the first one counts.
 */
@Internal
public final class Rejection
{
    public static final int BODY_LENGTH = 32;

    /** The rejection's sequence is that of the latest command that violates the condition. */
    public static final int CONFLICT = 0;
    /** The leader knows the subjects only after the rejection's sequence. */
    public static final int TOO_OLD = 1;
    /** The log, which ends at the rejection's sequence, does not have the command that the condition names. */
    public static final int BEYOND_END = 2;
    /** The command was refused for a {@link #cause}. The log may have a substitute for it. */
    public static final int REFUSED = 3;

    /** A cause: the client's credentials do not allow the command. */
    public static final int NOT_PERMITTED = 1;
    /** A cause: the command would make the state too large. */
    public static final int LIMIT_REACHED = 2;

    /** Every kind of rejection can hold the sequences below this one. */
    public static final long SEQUENCE_LIMIT = 1L << 56;

    private static final int MARK_BIT = 61;
    private static final int KIND_BIT = 59;
    private static final int CAUSE_BIT = 57;
    private static final int SUBSTITUTE_BIT = 56;
    private static final int NUMBER_OFFSET = 16;
    private static final int COUNT_OFFSET = 24;

    private Rejection()
    {
    }

    public static long of(final int kind, final long sequence)
    {
        return 1L << MARK_BIT | (long)kind << KIND_BIT | sequence;
    }

    /** The rejection of a refused command that has no substitute. */
    public static long ofCause(final int cause)
    {
        return of(REFUSED, (long)cause << CAUSE_BIT);
    }

    /** The rejection of a command whose substitute has this sequence. For the cause 0, just the sequence. */
    public static long ofSubstitute(final int cause, final long sequence)
    {
        return cause == 0 ? sequence : ofCause(cause) | 1L << SUBSTITUTE_BIT | sequence;
    }

    public static int cause(final long refusal)
    {
        return (int)(refusal >>> CAUSE_BIT) & 3;
    }

    /** The sequence of a refused command's substitute; 0 if there is none, or the rejection is of another kind. */
    public static long substitute(final long rejection)
    {
        return kind(rejection) == REFUSED && (rejection >>> SUBSTITUTE_BIT & 1) == 1 ?
            rejection & (1L << SUBSTITUTE_BIT) - 1 : 0;
    }

    public static boolean isRejection(final long sequence)
    {
        return sequence >>> MARK_BIT == 1;
    }

    public static int kind(final long rejection)
    {
        return (int)(rejection >>> KIND_BIT) & 3;
    }

    public static long sequence(final long rejection)
    {
        return rejection & (1L << KIND_BIT) - 1;
    }

    public static void put(
        final MutableDirectBuffer body,
        final int offset,
        final long sessionId,
        final long firstRequestId,
        final int count,
        final long rejection)
    {
        body.putLong(offset, sessionId, LITTLE_ENDIAN);
        body.putLong(offset + Long.BYTES, firstRequestId, LITTLE_ENDIAN);
        body.putLong(offset + NUMBER_OFFSET, rejection, LITTLE_ENDIAN);
        body.putLong(offset + COUNT_OFFSET, count, LITTLE_ENDIAN);
    }

    /** The rejection in an entry's body. {@link BatchDescriptor} reads the ids of the session and the request. */
    public static long in(final DirectBuffer body, final int offset)
    {
        return body.getLong(offset + NUMBER_OFFSET, LITTLE_ENDIAN);
    }

    public static int count(final DirectBuffer body, final int offset)
    {
        return body.getInt(offset + COUNT_OFFSET, LITTLE_ENDIAN);
    }

    static boolean isWellFormed(final DirectBuffer body, final int offset, final int length)
    {
        return length == BODY_LENGTH && isRejection(in(body, offset)) && isOfEntry(in(body, offset)) &&
            count(body, offset) >= 1;
    }

    private static boolean isOfEntry(final long rejection)
    {
        return kind(rejection) != REFUSED || rejection == ofCause(NOT_PERMITTED) || rejection == ofCause(LIMIT_REACHED);
    }
}
