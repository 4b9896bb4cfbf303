// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

/** One page of a {@link Read}, as of a revision. {@code rest} is the range still to read; null if none. */
record ReadPage(long revision, List<KeyValue> keys, long count, KeyRange rest)
{
    static ReadPage read(final Read read, final long revision, final MessageReader in)
    {
        in.readLong();
        final OpResult result = new OpResult(in);
        final byte[] next = in.readBytesOrNull();
        return new ReadPage(read.revision == 0 ? revision : read.revision, result.keys(), result.count(),
            next == null ? null : KeyRange.between(next, read.range.limit));
    }
}
