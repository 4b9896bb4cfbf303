// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.journal.InspectedRecord;
import io.synod.journal.RecordDescriptor;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.transport.client.BatchCursor;

/** A command in a journal record. The prefix is its first bytes as text, with a dot for each unprintable byte. */
record JournaledCommand(long sequence, long sessionId, long requestId, int length, String prefix)
{
    private static final int PREFIX_LENGTH = 32;

    /** Whether the record contains an undamaged, well-formed batch, so that its commands can be read. */
    static boolean areIn(final InspectedRecord record)
    {
        return record.isBodyIntact() && RecordDescriptor.hasBody(record.kind()) &&
            record.entry().kind() == EntryKind.BATCH && BatchDescriptor.isWellFormed(record.entry());
    }

    static List<JournaledCommand> allOf(final Entry batch)
    {
        final List<JournaledCommand> commands = new ArrayList<>();
        final BatchCursor each =
            new BatchCursor().wrap(batch.buffer(), batch.offset(), batch.length(), batch.firstSequence());
        while (each.next())
        {
            commands.add(new JournaledCommand(each.sequence(), each.sessionId(), each.requestId(), each.length(),
                printable(each.buffer(), each.offset(), Math.min(each.length(), PREFIX_LENGTH))));
        }
        return commands;
    }

    private static String printable(final DirectBuffer buffer, final int offset, final int length)
    {
        final StringBuilder printable = new StringBuilder(length);
        for (int i = 0; i < length; i++)
        {
            final byte b = buffer.getByte(offset + i);
            printable.append(b >= ' ' && b < 0x7F ? (char)b : '.');
        }
        return printable.toString();
    }
}
