// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.ArrayList;
import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.FieldWriter;

/** What a transaction has read from one partition, and what it writes there. */
public record TxnPart(int partition, List<ReadMark> reads, List<KeyWrite> writes)
{
    private static final int MAX_SHORT_KEYS = 8;

    public Footprint footprint()
    {
        final List<Span> read = new ArrayList<>(reads.size());
        reads.forEach(mark -> read.add(mark.span()));
        final List<Span> written = new ArrayList<>(writes.size());
        writes.forEach(write -> written.add(Span.of(write.key())));
        return new Footprint(read, written);
    }

    /** Returns whether it touches only a few single keys. */
    public boolean isShort()
    {
        return reads.size() + writes.size() <= MAX_SHORT_KEYS &&
            reads.stream().allMatch(mark -> mark.span().isSingleKey());
    }

    public boolean isWithin(final Span span)
    {
        for (final ReadMark mark : reads)
        {
            if (!span.contains(mark.span()))
            {
                return false;
            }
        }
        for (final KeyWrite write : writes)
        {
            if (!span.has(write.key()))
            {
                return false;
            }
        }
        return true;
    }

    public void write(final FieldWriter out)
    {
        out.putInt(partition).putAll(reads, ReadMark::write).putAll(writes, KeyWrite::write);
    }

    public static TxnPart read(final FieldReader in)
    {
        return new TxnPart(Wire.readPartition(in), in.getAll(ReadMark::read), in.getAll(KeyWrite::read));
    }
}
