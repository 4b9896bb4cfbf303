// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import io.synod.support.FieldWriter;

/** A read of keys, alone or as a transaction step. Created by {@link Op#get} and {@link Op#list}. */
public final class Read extends Op
{
    private static final int WITHOUT_VALUES = 1;
    private static final int ONLY_COUNT = 2;

    final KeyRange range;
    /** 0 means no limit. */
    final int maxCount;
    final long revision;
    private final int flags;

    Read(final KeyRange range)
    {
        this(range, 0, 0, 0);
    }

    private Read(final KeyRange range, final int maxCount, final long revision, final int flags)
    {
        this.range = range;
        this.maxCount = maxCount;
        this.revision = revision;
        this.flags = flags;
    }

    /** Reads only the first {@code count} keys of the range, at least 1. */
    public Read first(final int count)
    {
        return new Read(range, checkedCount(count), revision, flags);
    }

    static int checkedCount(final int count)
    {
        if (count < 1)
        {
            throw new IllegalArgumentException("count=" + count + " must be >= 1");
        }
        return count;
    }

    /**
     * Reads the keys as they were at a revision; 0 means the latest. Fails with {@link Refusal#COMPACTED} if the store
     * no longer has that revision.
     */
    public Read atRevision(final long newRevision)
    {
        return new Read(range, maxCount, newRevision, flags);
    }

    /** Leaves out the values. */
    public Read withoutValues()
    {
        return new Read(range, maxCount, revision, flags | WITHOUT_VALUES);
    }

    /** Returns only the number of keys. */
    public Read onlyCount()
    {
        return new Read(range, maxCount, revision, flags | ONLY_COUNT);
    }

    Read withRange(final KeyRange newRange, final int newMaxCount)
    {
        return new Read(newRange, newMaxCount, revision, flags);
    }

    boolean hasValues()
    {
        return (flags & WITHOUT_VALUES) == 0;
    }

    boolean isOnlyCount()
    {
        return (flags & ONLY_COUNT) != 0;
    }

    @Override
    void write(final FieldWriter out)
    {
        out.writeByte(READ);
        out.writeByte(flags);
        out.writeInt(maxCount);
        out.writeLong(revision);
        range.write(out);
    }

    static Read read(final MessageReader in)
    {
        final int flags = in.readFlags(WITHOUT_VALUES | ONLY_COUNT);
        final int maxCount = in.readInt();
        final long revision = in.readLong();
        return new Read(KeyRange.read(in), maxCount, revision, flags);
    }
}
