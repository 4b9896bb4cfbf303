// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * The keys that a transaction reads, writes, and increments ("adds"), used to detect conflicts. Each of the three lists
 * is sorted, and its spans are disjoint.
 */
public final class Footprint
{
    public static final Footprint NONE = new Footprint(List.of(), List.of(), List.of());

    private static final Comparator<Span> ORDER = (left, right) -> Arrays.compareUnsigned(left.from(), right.from());

    private final List<Span> reads;
    private final List<Span> writes;
    private final List<Span> adds;
    /** A 64-bit Bloom filter per list, to rule out most conflicts quickly. A key sets one bit; a range sets all. */
    private final long readBits;
    private final long writeBits;
    private final long addBits;

    public Footprint(final List<Span> reads, final List<Span> writes, final List<Span> adds)
    {
        this.reads = merged(reads);
        this.writes = merged(writes);
        this.adds = merged(adds);
        addBits = bitsOf(this.adds);
        readBits = bitsOf(this.reads);
        writeBits = bitsOf(this.writes);
    }

    private static long bitsOf(final List<Span> spans)
    {
        long bits = 0;
        for (final Span span : spans)
        {
            bits |= span.isSingleKey() ? 1L << (Arrays.hashCode(span.from()) * 0x9e3779b9 >>> 26) : -1L;
        }
        return bits;
    }

    public static Footprint reading(final Span span)
    {
        return new Footprint(List.of(span), List.of(), List.of());
    }

    public static Footprint writing(final Span span)
    {
        return new Footprint(List.of(), List.of(span), List.of());
    }

    /** Returns the same keys as disjoint spans in ascending order. */
    public static List<Span> merged(final List<Span> spans)
    {
        if (spans.size() < 2)
        {
            return spans;
        }
        final List<Span> sorted = new ArrayList<>(spans);
        sorted.sort(ORDER);
        final List<Span> merged = new ArrayList<>();
        Span open = sorted.get(0);
        for (final Span next : sorted)
        {
            if (!Span.isBelow(next.from(), open.limit()))
            {
                merged.add(open);
                open = next;
            }
            else if (!open.contains(next))
            {
                open = new Span(open.from(), next.limit());
            }
        }
        merged.add(open);
        return merged;
    }

    /** Returns whether the footprints share a key, other than one that both only read or both only add to. */
    public boolean conflictsWith(final Footprint other)
    {
        if (addsConflictWith(other) || other.addsConflictWith(this))
        {
            return true;
        }
        if ((writeBits & (other.writeBits | other.readBits) | readBits & other.writeBits) == 0)
        {
            return false;
        }
        return overlap(writes, other.writes) || overlap(writes, other.reads) || overlap(reads, other.writes);
    }

    private boolean addsConflictWith(final Footprint other)
    {
        return (addBits & (other.writeBits | other.readBits)) != 0 &&
            (overlap(adds, other.writes) || overlap(adds, other.reads));
    }

    private static boolean overlap(final List<Span> left, final List<Span> right)
    {
        int i = 0;
        int j = 0;
        while (i < left.size() && j < right.size())
        {
            if (!Span.isBelow(right.get(j).from(), left.get(i).limit()))
            {
                i++;
            }
            else if (!Span.isBelow(left.get(i).from(), right.get(j).limit()))
            {
                j++;
            }
            else
            {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the union of two footprints. A list that would exceed {@code mostBytes} when encoded is replaced by one
     * span that covers it.
     */
    public Footprint with(final Footprint other, final int mostBytes)
    {
        return new Footprint(union(reads, other.reads, mostBytes), union(writes, other.writes, mostBytes),
            union(adds, other.adds, mostBytes));
    }

    private static List<Span> union(final List<Span> left, final List<Span> right, final int mostBytes)
    {
        final List<Span> all = merged(Stream.concat(left.stream(), right.stream()).toList());
        return all.stream().mapToLong(span -> 2 * Integer.BYTES + span.length()).sum() <= mostBytes ? all :
            List.of(new Span(all.get(0).from(), all.get(all.size() - 1).limit()));
    }

    public Stream<Span> spans()
    {
        return Stream.of(reads, writes, adds).flatMap(List::stream);
    }

    public void write(final FieldWriter out)
    {
        if (!adds.isEmpty())
        {
            out.writeInt(Wire.EXTENDED).writeAll(adds, Span::write);
        }
        out.writeAll(reads, Span::write).writeAll(writes, Span::write);
    }

    public static Footprint read(final FieldReader in)
    {
        final List<Span> adds = Wire.skipExtended(in) ? in.readAll(Span::read) : List.of();
        return new Footprint(in.readAll(Span::read), in.readAll(Span::read), adds);
    }
}
