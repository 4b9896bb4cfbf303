// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.List;
import java.util.stream.Stream;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.FieldWriter;
import io.synod.store.engine.Keyspace;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Wire;

/** The keys of a partition, and the span that it owns. */
final class PartitionKeys
{
    private static final long HISTORY_BYTES = 4L << 20;

    final Keyspace keyspace;
    /** Null until a split hands one over. The keyspace may have keys outside it, which are being moved. */
    Span span;
    /** The partition that starts at the span's limit. */
    int next = Wire.NOBODY;
    /** No key of the span was deleted after this revision. */
    private long lastDeletion;
    /** The revision at which the last restore from a backup has continued. */
    private long restoredAt;
    private int count;
    private long newest;

    PartitionKeys(final Keyspace keyspace, final boolean isFirst)
    {
        this.keyspace = keyspace;
        keyspace.keepHistory(HISTORY_BYTES);
        span = isFirst ? Span.ALL : null;
    }

    boolean owns(final TxnPart part)
    {
        return span != null && part.isWithin(span);
    }

    boolean areUnchanged(final List<ReadMark> marks)
    {
        for (final ReadMark mark : marks)
        {
            count = 0;
            newest = 0;
            keyspace.scan(mark.span().from(), mark.span().limit(), 0, version ->
            {
                newest = Math.max(newest, version.revision());
                return ++count <= mark.count();
            });
            if (count != mark.count() || newest != mark.newest())
            {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a span that looks unchanged may have been different in the meantime. */
    boolean mayHaveChangedBack(final ReadMark mark)
    {
        return restoredAt > mark.atRevision() ||
            lastDeletion > mark.atRevision() && !(mark.count() == 1 && mark.span().isSingleKey());
    }

    /** Applies all writes at one revision. */
    void apply(final List<KeyWrite> writes)
    {
        for (final KeyWrite write : writes)
        {
            if (write.value() != null)
            {
                keyspace.put(write.key(), write.value(), 0);
            }
            else if (keyspace.get(write.key()) != null)
            {
                keyspace.delete(write.key());
                lastDeletion = keyspace.revision() + 1;
            }
        }
        keyspace.commit();
    }

    /** Continues above a revision of another partition, so that the revisions of a key that moves keep growing. */
    void skipPast(final long revision)
    {
        keyspace.skipTo(Math.max(revision, keyspace.revision()) + 2);
        lastDeletion = keyspace.revision();
    }

    /** A restore can take any key back to a version that was read, and was overwritten afterwards. */
    void onRestored()
    {
        restoredAt = keyspace.revision();
    }

    void write(final FieldWriter out)
    {
        out.putAll(Stream.ofNullable(span).toList(), Span::write).putInt(next).putLong(lastDeletion)
            .putLong(restoredAt);
    }

    void read(final FieldReader in)
    {
        span = in.getAll(Span::read).stream().findFirst().orElse(null);
        next = in.getInt();
        lastDeletion = in.getLong();
        restoredAt = in.getLong();
    }
}
