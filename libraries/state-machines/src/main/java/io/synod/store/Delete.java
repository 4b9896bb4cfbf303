// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import io.synod.support.FieldWriter;

/** A transaction step that deletes keys. Created by {@link Op#delete(KeyRange)}. */
public final class Delete extends Op
{
    final KeyRange range;
    /** 0 means no limit. */
    final int maxCount;
    final boolean returnsOld;

    Delete(final KeyRange range)
    {
        this(range, 0, false);
    }

    private Delete(final KeyRange range, final int maxCount, final boolean returnsOld)
    {
        this.range = range;
        this.maxCount = maxCount;
        this.returnsOld = returnsOld;
    }

    /** Deletes only the first {@code count} keys of the range, at least 1. */
    public Delete first(final int count)
    {
        return new Delete(range, Read.checkedCount(count), returnsOld);
    }

    /** Returns the deleted keys and values in the result. */
    public Delete returningOld()
    {
        return new Delete(range, maxCount, true);
    }

    @Override
    void write(final FieldWriter out)
    {
        out.writeByte(DELETE);
        out.writeBoolean(returnsOld);
        out.writeInt(maxCount);
        range.write(out);
    }

    static Delete read(final MessageReader in)
    {
        final boolean returnsOld = in.readBoolean();
        final int maxCount = in.readInt();
        return new Delete(KeyRange.read(in), maxCount, returnsOld);
    }
}
