// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.ArrayList;
import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * What a transaction has read from one partition, and what it changes there. A part without range deletes or adds is
 * encoded without {@link Wire#EXTENDED}.
 *
 * @param clears the ranges to delete. They are applied first, then the adds, and then the writes.
 */
public record TxnPart(int partition, List<ReadMark> reads, List<KeyWrite> writes, List<Span> clears, List<KeyAdd> adds)
{
    private static final int MAX_SHORT_KEYS = 8;

    public TxnPart(final int partition, final List<ReadMark> reads, final List<KeyWrite> writes)
    {
        this(partition, reads, writes, List.of(), List.of());
    }

    public boolean isReadOnly()
    {
        return writes.isEmpty() && !isExtended();
    }

    private boolean isExtended()
    {
        return !clears.isEmpty() || !adds.isEmpty();
    }

    /** Returns whether applying this part may increase the partition's heap usage. */
    public boolean mayGrow()
    {
        return !adds.isEmpty() || writes.stream().anyMatch(write -> write.value() != null);
    }

    public Footprint footprint()
    {
        final List<Span> read = new ArrayList<>(reads.size());
        reads.forEach(mark -> read.add(mark.span()));
        final List<Span> written = new ArrayList<>(writes.size());
        writes.forEach(write -> written.add(Span.of(write.key())));
        written.addAll(clears);
        return new Footprint(
            read, written, adds.isEmpty() ? List.of() : adds.stream().map(add -> Span.of(add.key())).toList());
    }

    /** Returns whether it touches only a few single keys. */
    public boolean isShort()
    {
        return clears.isEmpty() && reads.size() + writes.size() + adds.size() <= MAX_SHORT_KEYS &&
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
        return !isExtended() ||
            clears.stream().allMatch(span::contains) && adds.stream().allMatch(add -> span.has(add.key()));
    }

    public void write(final FieldWriter out)
    {
        out.writeInt(partition).writeAll(reads, ReadMark::write);
        if (isExtended())
        {
            out.writeInt(Wire.EXTENDED).writeAll(clears, Span::write).writeAll(adds, KeyAdd::write);
        }
        out.writeAll(writes, KeyWrite::write);
    }

    public static TxnPart read(final FieldReader in)
    {
        final int partition = Wire.readPartition(in);
        final List<ReadMark> reads = in.readAll(ReadMark::read);
        if (!Wire.skipExtended(in))
        {
            return new TxnPart(partition, reads, in.readAll(KeyWrite::read));
        }
        final List<Span> clears = in.readAll(Span::read);
        final List<KeyAdd> adds = in.readAll(KeyAdd::read);
        return new TxnPart(partition, reads, in.readAll(KeyWrite::read), clears, adds);
    }
}
