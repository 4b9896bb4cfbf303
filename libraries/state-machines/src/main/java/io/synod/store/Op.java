// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Objects;

import io.synod.annotation.Internal;
import io.synod.support.FieldWriter;

/**
 * One step of a {@link Txn}: a {@linkplain #put put}, {@linkplain #delete delete}, {@linkplain #get read} or
 * {@linkplain #add addition}, or a nested transaction.
 */
public abstract class Op
{
    static final int PUT = 1;
    static final int DELETE = 2;
    static final int READ = 3;
    static final int TXN = 4;
    static final int ADD = 5;
    static final int MAX_NESTED = 8;

    Op()
    {
    }

    /**
     * Sets a key.
     *
     * @param key   1 to {@link Store#MAX_KEY_LENGTH} bytes in UTF-8.
     * @param value is copied.
     */
    public static Put put(final String key, final byte[] value)
    {
        return put(Keys.bytes(key), value);
    }

    /** Sets a key that is not text. Both arrays are copied. */
    public static Put put(final byte[] key, final byte[] value)
    {
        final Put put = putWithoutCopy(key, value);
        return new Put(put.key.clone(), put.value.clone());
    }

    /** Like {@link #put(byte[], byte[])}, for arrays that stay unchanged while the step is in use. */
    @Internal
    public static Put putWithoutCopy(final byte[] key, final byte[] value)
    {
        return new Put(Keys.checked(key), Objects.requireNonNull(value, "value must not be null"));
    }

    /** Deletes a key, if it exists. */
    public static Delete delete(final String key)
    {
        return new Delete(KeyRange.of(key));
    }

    /** Deletes all keys of a range. */
    public static Delete delete(final KeyRange range)
    {
        Objects.requireNonNull(range, "range must not be null");
        return new Delete(range);
    }

    /** Reads a key. */
    public static Read get(final String key)
    {
        return new Read(KeyRange.of(key));
    }

    /** Reads all keys of a range, in byte order. */
    public static Read list(final KeyRange range)
    {
        Objects.requireNonNull(range, "range must not be null");
        return new Read(range);
    }

    /**
     * Adds to a number that is stored as decimal text. A missing key counts as 0. The result has the key with its new
     * value. {@link OpResult#succeeded} is false if the value is not a number or the sum does not fit into a
     * {@code long}; the other steps still run.
     */
    public static Add add(final String key, final long delta)
    {
        return new Add(Keys.bytes(key), delta);
    }

    abstract void write(FieldWriter out);

    static Op read(final MessageReader in, final int depth)
    {
        final int kind = in.readByte();
        return switch (kind)
        {
            case PUT -> Put.read(in);
            case DELETE -> Delete.read(in);
            case READ -> Read.read(in);
            case ADD -> new Add(in.readBytes(), in.readLong());
            case TXN -> Txn.read(in, depth + 1);
            default -> throw new MalformedMessageException("a step of kind " + kind + " is not known to this release");
        };
    }
}
