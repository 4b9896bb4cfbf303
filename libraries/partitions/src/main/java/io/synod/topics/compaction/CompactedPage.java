// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.List;

import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.topics.format.LargeRecord;

/**
 * The response to a query for the records of a compacted partition. It has only committed records, each as a single
 * command in {@code RecordFormat}, and the commands that are no records as they are. Sequences ascend, with gaps.
 * <p>
 * A page may be empty and still advance. If it neither advances nor {@link #isHeld is held}, the replica has applied
 * nothing at or after the requested sequence. Successive pages may come from different replicas.
 *
 * @param records        the first one may continue a record, and the last one may be incomplete. If a record was
 *                       removed between two of its parts, the page starts with a later record, at byte 0.
 * @param nextSequence   what to ask for next; never less than the requested sequence. A subscription may continue
 *                       there if {@code nextByte} is 0.
 * @param nextByte       where the next part of the record at {@code nextSequence} starts; usually 0.
 * @param cleanedThrough this replica has no record that one up to this sequence replaces.
 * @param horizon        the highest sequence of a tombstone that this replica has removed, or 0.
 * @param firstSequence  retention has deleted everything before it. A page for a lower sequence starts here.
 * @param endSequence    the sequence after the last command that this replica has applied.
 * @param isHeld         whether the record at {@code nextSequence} belongs to an open transaction.
 */
public record CompactedPage(
    List<Part> records, long nextSequence, int nextByte, long cleanedThrough, long horizon, long firstSequence,
    long endSequence, boolean isHeld)
{
    /** The most bytes of records in a page, each counted with {@link #PART_OVERHEAD}. */
    public static final int MAX_BYTES = ReplicatedStateMachine.Reply.MAX_LENGTH - 64;
    public static final int PART_OVERHEAD = 28;

    static final byte QUERY = 1;

    /**
     * A record's command, or the bytes of it from {@code fromByte}. Only a record that exceeds {@link #MAX_BYTES} is
     * divided.
     *
     * @param timeNs the time of storage.
     * @param length the length of the whole command.
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Part(long sequence, long timeNs, int length, int fromByte, byte[] bytes)
    {
        public boolean isWhole()
        {
            return bytes.length == length;
        }

        /** Whether this part ends its record. */
        public boolean isLast()
        {
            return fromByte + bytes.length == length;
        }
    }

    /**
     * Returns the query for a page.
     *
     * @param fromByte the last page's {@link #nextByte}, or 0.
     * @param maxBytes the page ends before the record that would exceed this, unless that is its first.
     */
    public static byte[] query(final long fromSequence, final int fromByte, final int maxBytes)
    {
        return new FieldWriter().writeByte(QUERY).writeLong(fromSequence).writeInt(fromByte).writeInt(maxBytes)
            .toBytes();
    }

    /** Like {@link #query}, with the records of open and aborted transactions. */
    static byte[] uncommittedQuery(final long fromSequence, final int fromByte, final int maxBytes)
    {
        return new FieldWriter().writeByte(QUERY).writeLong(fromSequence).writeInt(fromByte).writeInt(maxBytes)
            .writeBoolean(true).toBytes();
    }

    /** Throws {@code MalformedException} unless the response is a page. It ignores fields of later releases. */
    public static CompactedPage decode(final byte[] response)
    {
        final FieldReader in = new FieldReader(response);
        FieldReader.require(in.readByte() == QUERY, "the response is not a page of a compacted partition");
        return new CompactedPage(in.readAll(CompactedPage::readPart), in.readLong(), in.readInt(), in.readLong(),
            in.readLong(), in.readLong(), in.readLong(), in.readByte() != 0);
    }

    private static Part readPart(final FieldReader in)
    {
        final Part part = new Part(in.readLong(), in.readLong(), in.readInt(), in.readInt(), in.readBytes());
        FieldReader.require(part.fromByte >= 0 && (long)part.fromByte + part.bytes.length <= part.length &&
            part.length <= LargeRecord.MAX_LENGTH, "a part lies outside its record");
        return part;
    }

    public byte[] encode()
    {
        return write().toBytes();
    }

    FieldWriter write()
    {
        return new FieldWriter().writeByte(QUERY)
            .writeAll(records, (part, out) -> out.writeLong(part.sequence).writeLong(part.timeNs)
                .writeInt(part.length).writeInt(part.fromByte).writeBytes(part.bytes))
            .writeLong(nextSequence).writeInt(nextByte).writeLong(cleanedThrough).writeLong(horizon)
            .writeLong(firstSequence).writeLong(endSequence).writeBoolean(isHeld);
    }
}
