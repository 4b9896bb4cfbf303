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
        final DirectBuffer buffer = batch.buffer();
        int offset = batch.offset();
        for (int i = 0; i < batch.commandCount(); i++)
        {
            final int length = BatchDescriptor.length(buffer, offset);
            commands.add(new JournaledCommand(batch.firstSequence() + i, BatchDescriptor.sessionId(buffer, offset),
                BatchDescriptor.requestId(buffer, offset), length,
                printable(buffer, offset + BatchDescriptor.HEADER_LENGTH, Math.min(length, PREFIX_LENGTH))));
            offset += BatchDescriptor.storedLength(buffer, offset);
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
