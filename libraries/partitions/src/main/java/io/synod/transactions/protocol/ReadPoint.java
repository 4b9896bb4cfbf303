// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * The state of one partition that a snapshot read sees.
 *
 * @param restoredAt the revision of the partition's last restore from a backup.
 * @param revision   all changes up to this revision are visible.
 * @param later      further visible revisions, in ascending order. Their transactions already held their locks at
 *                   {@code revision}.
 */
public record ReadPoint(long restoredAt, long revision, List<Long> later)
{
    /**
     * Writes the later revisions as 4-byte offsets from {@code revision}. This keeps the query small, although the list
     * may have a revision for each transaction that held locks.
     */
    public void write(final FieldWriter out)
    {
        out.writeLong(restoredAt).writeLong(revision)
            .writeAll(later, (each, to) -> to.writeInt(Math.toIntExact(each - revision)));
    }

    public static ReadPoint read(final FieldReader in)
    {
        final long restoredAt = in.readLong();
        final long revision = in.readLong();
        return new ReadPoint(restoredAt, revision, in.readAll(from -> revision + from.readInt()));
    }
}
