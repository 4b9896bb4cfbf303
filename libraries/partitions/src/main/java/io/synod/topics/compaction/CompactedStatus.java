// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.topics.format.TransactionTag;

/**
 * The state of one replica of a compacted partition. The first four numbers are those of a {@link CompactedPage}.
 *
 * @param diskBytes        the length of the replica's current files. Its snapshots may hold older ones.
 * @param dirtyBytes       how many of those bytes have not been cleaned.
 * @param failure          why the last cleaning has failed; empty if it has succeeded.
 * @param openTransactions the sequence of each open transaction's first tagged command, in ascending order. It has
 *                         the oldest {@link #MAX_TRANSACTIONS}.
 */
public record CompactedStatus(
    long cleanedThrough, long horizon, long firstSequence, long endSequence, long diskBytes, long dirtyBytes,
    Optional<String> failure, Map<TransactionTag, Long> openTransactions)
{
    public static final int MAX_TRANSACTIONS = 32_768;

    static final byte QUERY = 2;

    public static byte[] query()
    {
        return new byte[]{QUERY};
    }

    /** Throws {@code MalformedException} unless the response is a status. It ignores fields of later releases. */
    public static CompactedStatus decode(final byte[] response)
    {
        final FieldReader in = new FieldReader(response);
        FieldReader.require(in.readByte() == QUERY, "the response is not the status of a compacted partition");
        return new CompactedStatus(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong(),
            in.readLong(), Optional.of(in.readText()).filter(text -> !text.isEmpty()), readTransactions(in));
    }

    private static Map<TransactionTag, Long> readTransactions(final FieldReader in)
    {
        final Map<TransactionTag, Long> open = new LinkedHashMap<>();
        in.readMap(open, CompactedStatus::readTag, FieldReader::readLong);
        return Collections.unmodifiableMap(open);
    }

    static TransactionTag readTag(final FieldReader in)
    {
        return new TransactionTag(in.readLong(), (short)in.readInt(), in.readLong());
    }

    static FieldWriter writeTag(final TransactionTag tag, final FieldWriter out)
    {
        return out.writeLong(tag.producerId()).writeInt(tag.epoch()).writeLong(tag.number());
    }

    public byte[] encode()
    {
        return new FieldWriter().writeByte(QUERY).writeLong(cleanedThrough).writeLong(horizon).writeLong(firstSequence)
            .writeLong(endSequence).writeLong(diskBytes).writeLong(dirtyBytes).writeText(failure.orElse(""))
            .writeAll(openTransactions.entrySet().stream().limit(MAX_TRANSACTIONS).toList(),
                (open, out) -> writeTag(open.getKey(), out).writeLong(open.getValue()))
            .toBytes();
    }
}
