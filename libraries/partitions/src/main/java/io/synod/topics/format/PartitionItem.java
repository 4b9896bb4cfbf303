// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import org.agrona.DirectBuffer;

/** What a {@link PartitionDecoder} has found. It is valid only during the call of the decoder's handler. */
public final class PartitionItem
{
    public enum Kind
    {
        /** A single record, or a command that {@link RecordFormat#decode} rejects, such as an orphan. */
        RECORD,
        /** The payload of a {@link StoredBatch}, which also stands for its placeholders. */
        BATCH,
        /** A part of a {@link LargeRecord}. */
        FRAGMENT,
        /** The command that gives a {@link LargeRecord} its sequence. */
        STUB,
        /** The end of a transaction. */
        MARKER
    }

    Kind kind;
    long sequence;
    int count;
    long timeNs;
    TransactionTag tag;
    DirectBuffer buffer;
    int offset;
    int length;

    PartitionItem()
    {
    }

    public Kind kind()
    {
        return kind;
    }

    /** The sequence of the item's last command. */
    public long sequence()
    {
        return sequence;
    }

    /** The number of commands. A batch has more records than this if the decoder has started inside it. */
    public int count()
    {
        return count;
    }

    public long timeNs()
    {
        return timeNs;
    }

    /** The transaction that the item belongs to, or that a marker ends; null if there is none. */
    public TransactionTag tag()
    {
        return tag;
    }

    /** Contains the last command. The range of a record, a batch or a stub begins after any tag. */
    public DirectBuffer buffer()
    {
        return buffer;
    }

    public int offset()
    {
        return offset;
    }

    public int length()
    {
        return length;
    }

    /** The record that a stub refers to. */
    public LargeRecord stub()
    {
        return LargeRecord.ofStub(sequence, buffer, offset, length);
    }

    /** Whether a marker commits its transaction. */
    public boolean isCommit()
    {
        return TransactionTag.isCommit(buffer, offset);
    }
}
