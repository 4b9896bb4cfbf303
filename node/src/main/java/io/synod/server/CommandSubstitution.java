// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.nio.ByteOrder;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.protocol.TaggedCommand;

/** Checks the commands of a request one by one. The check may keep, replace or reject each command. */
final class CommandSubstitution
{
    @FunctionalInterface
    interface Check
    {
        /** Returns the same buffer to keep the command, another buffer to replace it, or null to reject it. */
        DirectBuffer apply(DirectBuffer buffer, int offset, int length);
    }

    private final Check plain;
    private final Check tagged;

    CommandSubstitution(final Check check)
    {
        plain = check;
        tagged = ofTagged(check);
    }

    /** Applies a check to the command in a {@link TaggedCommand}. A replacement keeps the subject and the condition. */
    private static Check ofTagged(final Check check)
    {
        return (buffer, offset, length) ->
        {
            final int tagLength = TaggedCommand.tagLength(buffer, offset + length);
            final DirectBuffer command = check.apply(buffer, offset, length - tagLength);
            if (command == null || command == buffer)
            {
                return command;
            }
            final UnsafeBuffer tagged = new UnsafeBuffer(new byte[command.capacity() + tagLength]);
            tagged.putBytes(0, command, 0, command.capacity());
            tagged.putBytes(command.capacity(), buffer, offset + length - tagLength, tagLength);
            return tagged;
        };
    }

    /**
     * Checks each command. Returns the request's buffer if all are kept, null if one is rejected, or else a new
     * {@link CommandList} with the replacements.
     */
    DirectBuffer in(final AppendRequest request)
    {
        final Check check = request.isTagged() ? tagged : plain;
        final DirectBuffer list = request.buffer();
        final int offset = request.offset();
        final int length = request.length();
        ExpandableArrayBuffer changed = null;
        int changedLength = 0;
        int at = offset;
        while (at < offset + length)
        {
            final int commandLength = CommandList.lengthAt(list, at);
            final int from = at + CommandList.HEAD_LENGTH;
            final DirectBuffer command = check.apply(list, from, commandLength);
            if (command == null)
            {
                return null;
            }
            if (command != list && changed == null)
            {
                changed = new ExpandableArrayBuffer(length);
                changedLength = at - offset;
                changed.putBytes(0, list, offset, changedLength);
            }
            if (changed != null)
            {
                final int newLength = command == list ? commandLength : command.capacity();
                changed.putInt(changedLength, newLength, ByteOrder.LITTLE_ENDIAN);
                changedLength += CommandList.HEAD_LENGTH;
                changed.putBytes(changedLength, command, command == list ? from : 0, newLength);
                changedLength += newLength;
            }
            at = from + commandLength;
        }
        return changed == null ? list : new UnsafeBuffer(changed.byteArray(), 0, changedLength);
    }
}
