// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

import io.synod.support.FieldWriter;

/** A range of keys in byte order: a single key, all with a prefix, or all between two. */
public final class KeyRange
{
    private static final KeyRange ALL = new KeyRange(new byte[0], null);

    final byte[] from;
    /** Null if there is no limit. */
    final byte[] limit;

    private KeyRange(final byte[] from, final byte[] limit)
    {
        this.from = from;
        this.limit = limit;
    }

    /**
     * All keys from {@code from}, inclusive, to {@code limit}, exclusive.
     *
     * @param from  the first key.
     * @param limit the first key that is not included; null for no limit, as with {@link #startingAt}.
     */
    public static KeyRange between(final byte[] from, final byte[] limit)
    {
        Objects.requireNonNull(from, "from must not be null");
        return new KeyRange(from.clone(), limit == null ? null : limit.clone());
    }

    /** All keys from the given one onwards. */
    public static KeyRange startingAt(final byte[] from)
    {
        return between(from, null);
    }

    /** A single key. */
    public static KeyRange of(final String key)
    {
        return of(Keys.bytes(key));
    }

    /** A single key that is not text. The array is copied. */
    public static KeyRange of(final byte[] key)
    {
        Objects.requireNonNull(key, "key must not be null");
        return new KeyRange(key.clone(), Arrays.copyOf(key, key.length + 1));
    }

    /** All keys that begin with a prefix; all keys of the store if it is empty. */
    public static KeyRange prefix(final String prefix)
    {
        Objects.requireNonNull(prefix, "prefix must not be null");
        final byte[] from = prefix.getBytes(StandardCharsets.UTF_8);
        return new KeyRange(from, limitOf(from));
    }

    /** The first key after all that have the prefix; null if there is none. */
    private static byte[] limitOf(final byte[] prefix)
    {
        for (int length = prefix.length; length > 0; length--)
        {
            if (prefix[length - 1] != -1)
            {
                final byte[] next = Arrays.copyOf(prefix, length);
                next[length - 1]++;
                return next;
            }
        }
        return null;
    }

    /** All keys. */
    public static KeyRange all()
    {
        return ALL;
    }

    /**
     * The keys of this range that follow a key. Use it to read the next page.
     *
     * @param key the last key of the previous page.
     */
    public KeyRange after(final byte[] key)
    {
        final byte[] next = of(key).limit;
        return Arrays.compareUnsigned(next, from) > 0 ? new KeyRange(next, limit) : this;
    }

    /** Like {@link #after(byte[])}, for a key that is text. */
    public KeyRange after(final String key)
    {
        return after(Keys.bytes(key));
    }

    /**
     * The keys of this range that precede a key. Use it to read the next page in descending order.
     *
     * @param key the last key of the previous page.
     */
    public KeyRange before(final byte[] key)
    {
        Objects.requireNonNull(key, "key must not be null");
        return limit == null || Arrays.compareUnsigned(key, limit) < 0 ? new KeyRange(from, key.clone()) : this;
    }

    /** Like {@link #before(byte[])}, for a key that is text. */
    public KeyRange before(final String key)
    {
        return before(Keys.bytes(key));
    }

    /** A copy of the first key of the range. */
    public byte[] fromKey()
    {
        return from.clone();
    }

    /** A copy of the first key after the range; null if the range has no end. */
    public byte[] limitKey()
    {
        return limit == null ? null : limit.clone();
    }

    /** The smallest range that covers the given ranges. There must be at least one. */
    static KeyRange covering(final Collection<KeyRange> ranges)
    {
        final byte[] first = ranges.stream().map(range -> range.from).min(Arrays::compareUnsigned).orElseThrow();
        return ranges.stream().anyMatch(range -> range.limit == null) ? new KeyRange(first, null) :
            new KeyRange(first, ranges.stream().map(range -> range.limit).max(Arrays::compareUnsigned).orElseThrow());
    }

    boolean has(final byte[] key)
    {
        return Arrays.compareUnsigned(from, key) <= 0 && (limit == null || Arrays.compareUnsigned(key, limit) < 0);
    }

    /** Whether the other range lies within this one, which must have a limit. */
    boolean contains(final KeyRange other)
    {
        return has(other.from) && other.limit != null && Arrays.compareUnsigned(other.limit, limit) <= 0;
    }

    List<Change> of(final List<Change> changes)
    {
        return changes.stream().filter(change -> has(change.key)).toList();
    }

    boolean isSingleKey()
    {
        return limit != null && limit.length == from.length + 1 && limit[from.length] == 0 &&
            Arrays.equals(from, 0, from.length, limit, 0, from.length);
    }

    /** The combined length of the two bounds, in bytes. */
    int length()
    {
        return from.length + (limit == null ? 0 : limit.length);
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof KeyRange range && Arrays.equals(from, range.from) && Arrays.equals(limit, range.limit);
    }

    @Override
    public int hashCode()
    {
        return 31 * Arrays.hashCode(from) + Arrays.hashCode(limit);
    }

    void write(final FieldWriter out)
    {
        out.writeBytes(from);
        out.writeBytes(limit);
    }

    static KeyRange read(final MessageReader in)
    {
        return new KeyRange(in.readBytes(), in.readBytesOrNull());
    }

    @Override
    public String toString()
    {
        return equals(ALL) ? "all keys" : isSingleKey() ? Keys.text(from) :
            Keys.text(from) + " to " + (limit == null ? "the end" : Keys.text(limit));
    }
}
