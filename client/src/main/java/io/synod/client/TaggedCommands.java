// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.nio.ByteOrder;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Append;
import io.synod.LogPosition;
import io.synod.protocol.CommandList;
import io.synod.protocol.TaggedCommand;
import io.synod.support.AppendPart;
import io.synod.support.SubjectText;

/** Encodes commands with subjects or conditions as a {@link CommandList} of {@link TaggedCommand}s. */
public final class TaggedCommands
{
    private static final int OVERHEAD = CommandList.HEAD_LENGTH + TaggedCommand.TRAILER_LENGTH;

    private TaggedCommands()
    {
    }

    public static long lengthOf(final Append append)
    {
        long length = 0;
        for (final AppendPart part : append.parts())
        {
            length += (long)OVERHEAD + part.command().length + part.subject().length;
            length += part.timeNs() == LogPosition.UNKNOWN_TIME ? 0 : Long.BYTES;
        }
        return length;
    }

    /** The append's {@link #lengthOf length} must be an int. */
    public static DirectBuffer of(final Append append)
    {
        final UnsafeBuffer list = new UnsafeBuffer(new byte[Math.toIntExact(lengthOf(append))]);
        int at = 0;
        for (final AppendPart part : append.parts())
        {
            final int condition = part.unlessAfter() == AppendPart.UNCONDITIONAL ? TaggedCommand.ALWAYS :
                part.isAnySubject() ? TaggedCommand.UNLESS_ANY_AFTER : TaggedCommand.UNLESS_SUBJECT_AFTER;
            list.putBytes(at + CommandList.HEAD_LENGTH, part.command());
            list.putBytes(at + CommandList.HEAD_LENGTH + part.command().length, part.subject());
            at = finish(list, at, part.command().length, part.subject().length, condition,
                Math.max(0, part.unlessAfter()), part.timeNs());
        }
        return list;
    }

    /**
     * Completes a list of one command, which is in place after its length field. The subject may be null. Returns the
     * list's length.
     */
    public static int tag(
        final MutableDirectBuffer list,
        final int commandLength,
        final CharSequence subject,
        final int condition,
        final long sequence)
    {
        final int subjectLength =
            subject == null ? 0 : SubjectText.put(subject, list, CommandList.HEAD_LENGTH + commandLength);
        return finish(list, 0, commandLength, subjectLength, condition, sequence, LogPosition.UNKNOWN_TIME);
    }

    /** Whether a list has a condition whose position the leader checks, which a leader of 1.1.0 would drop. */
    static boolean hasPosition(final DirectBuffer list, final int length)
    {
        return hasCondition(list, length, true);
    }

    /** Whether a list has a condition whose sequence may belong to any history of the log. */
    public static boolean hasBareSequence(final DirectBuffer list, final int length)
    {
        return hasCondition(list, length, false);
    }

    private static boolean hasCondition(final DirectBuffer list, final int length, final boolean hasTime)
    {
        int end = 0;
        while (end < length)
        {
            end += CommandList.HEAD_LENGTH + CommandList.lengthAt(list, end);
            if (TaggedCommand.sequence(list, end) > 0 && TaggedCommand.hasTime(list, end) == hasTime)
            {
                return true;
            }
        }
        return false;
    }

    private static int finish(
        final MutableDirectBuffer list,
        final int at,
        final int commandLength,
        final int subjectLength,
        final int condition,
        final long sequence,
        final long timeNs)
    {
        final int index = at + CommandList.HEAD_LENGTH + commandLength + subjectLength;
        final int end = timeNs == LogPosition.UNKNOWN_TIME ?
            TaggedCommand.putTrailer(list, index, subjectLength, condition, sequence) :
            TaggedCommand.putTimedTrailer(list, index, subjectLength, condition, sequence, timeNs);
        list.putInt(at, end - at - CommandList.HEAD_LENGTH, ByteOrder.LITTLE_ENDIAN);
        return end;
    }
}
