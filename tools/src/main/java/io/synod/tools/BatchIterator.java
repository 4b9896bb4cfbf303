// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import org.agrona.DirectBuffer;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;

/** Iterates over the commands of a batch. */
final class BatchIterator
{
    private static final int PREFIX_LENGTH = 32;

    private BatchIterator()
    {
    }

    interface Visitor
    {
        void onCommand(long sequence, long sessionId, long requestId, int length, String prefix);
    }

    /** Whether the entry is a batch and well formed, so that its commands can be read. */
    static boolean isWalkable(final Entry entry)
    {
        return entry.kind() == EntryKind.BATCH && BatchDescriptor.isWellFormed(entry);
    }

    static void run(final Entry entry, final Visitor visitor)
    {
        final DirectBuffer buffer = entry.buffer();
        int offset = entry.offset();
        for (int i = 0; i < entry.commandCount(); i++)
        {
            final int length = BatchDescriptor.length(buffer, offset);
            visitor.onCommand(
                entry.firstSequence() + i,
                BatchDescriptor.sessionId(buffer, offset),
                BatchDescriptor.requestId(buffer, offset),
                length,
                prefix(buffer, offset + BatchDescriptor.HEADER_LENGTH, Math.min(length, PREFIX_LENGTH)));
            offset += BatchDescriptor.alignedLength(length);
        }
    }

    /** Returns the first bytes as text, with a dot for each unprintable byte. */
    private static String prefix(final DirectBuffer buffer, final int offset, final int length)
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
