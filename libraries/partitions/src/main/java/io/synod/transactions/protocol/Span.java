// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.Arrays;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/** The keys from {@code from}, inclusive, to {@code limit}, exclusive. A null limit is no limit. */
@SuppressWarnings("ArrayRecordComponent")
public record Span(byte[] from, byte[] limit)
{
    public static final Span ALL = new Span(new byte[0], null);

    public static Span of(final byte[] key)
    {
        return new Span(key, after(key));
    }

    public static byte[] after(final byte[] key)
    {
        return Arrays.copyOf(key, key.length + 1);
    }

    public static boolean isBelow(final byte[] key, final byte[] limit)
    {
        return limit == null || Arrays.compareUnsigned(key, limit) < 0;
    }

    /** Returns the intersection of the two spans; null if it is empty. */
    public Span within(final Span other)
    {
        final byte[] lowerLimit = limit != null && isBelow(limit, other.limit) ? limit : other.limit;
        final Span both = new Span(isBelow(from, other.from) ? other.from : from, lowerLimit);
        return isBelow(both.from, both.limit) ? both : null;
    }

    /** Returns the part of this span that precedes {@code other}; null if it is empty. */
    public Span before(final Span other)
    {
        return within(new Span(ALL.from, other.from));
    }

    /** Returns the part of this span that follows {@code other}; null if it is empty. */
    public Span after(final Span other)
    {
        return other.limit == null ? null : within(new Span(other.limit, null));
    }

    public boolean has(final byte[] key)
    {
        return !isBelow(key, from) && isBelow(key, limit);
    }

    public boolean contains(final Span other)
    {
        return has(other.from) && (limit == null || other.limit != null && !isBelow(limit, other.limit));
    }

    public boolean isSingleKey()
    {
        return limit != null && limit.length == from.length + 1 && limit[from.length] == 0 &&
            Arrays.equals(from, 0, from.length, limit, 0, from.length);
    }

    public int length()
    {
        return from.length + (limit == null ? 0 : limit.length);
    }

    public void write(final FieldWriter out)
    {
        out.writeBytes(from).writeBytes(limit);
    }

    public static Span read(final FieldReader in)
    {
        final Span span = new Span(in.readBytes(), in.readBytesOrNull());
        FieldReader.require(isBelow(span.from, span.limit), "a range of keys is empty");
        return span;
    }
}
