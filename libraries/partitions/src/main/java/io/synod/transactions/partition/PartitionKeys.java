// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.synod.messaging.codec.FieldReader;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.Version;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.KeyAdd;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/** The keys of a partition, and the key range (span) that it owns. */
final class PartitionKeys
{
    private static final long HISTORY_BYTES = 4L << 20;

    final Keyspace keyspace;
    /** The owned key range; null until a split assigns one. The keyspace may also have keys that are being moved. */
    Span span;
    /** The partition that starts at the span's limit. */
    int next = Wire.NOBODY;
    /** No key of the span was deleted after this revision. */
    private long lastDeletion;
    /** The first revision after the last restore from a backup. */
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

    /** Returns whether a span that appears unchanged since a read may have changed and then changed back. */
    boolean mayHaveChangedBack(final ReadMark mark)
    {
        return restoredAt > mark.atRevision() ||
            lastDeletion > mark.atRevision() && !(mark.count() == 1 && mark.span().isSingleKey());
    }

    /** Checks that a part's range deletes and adds can be applied. The part's locks keep that true until the commit. */
    Verdict judgeChanges(final TxnPart part)
    {
        count = 0;
        for (final Span clear : part.clears())
        {
            if (!keyspace.scan(clear.from(), clear.limit(), 0, version -> ++count <= Wire.MAX_KEYS_CLEARED))
            {
                return Verdict.TOO_MANY_KEYS;
            }
        }
        for (final KeyAdd add : part.adds())
        {
            if (!KeyAdd.isNumber(valueOf(add.key())))
            {
                return Verdict.NOT_A_NUMBER;
            }
        }
        return Verdict.OK;
    }

    private byte[] valueOf(final byte[] key)
    {
        final Version version = keyspace.get(key);
        return version == null ? null : version.value();
    }

    /** Applies all changes at one revision. */
    void apply(final TxnPart part)
    {
        for (final Span clear : part.clears())
        {
            final List<byte[]> found = new ArrayList<>();
            keyspace.scan(clear.from(), clear.limit(), 0, version -> found.add(version.key()));
            found.forEach(this::delete);
        }
        for (final KeyAdd add : part.adds())
        {
            keyspace.put(add.key(), add.addTo(valueOf(add.key())), 0);
        }
        apply(part.writes());
    }

    private void delete(final byte[] key)
    {
        keyspace.delete(key);
        lastDeletion = keyspace.revision() + 1;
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
                delete(write.key());
            }
        }
        keyspace.commit();
    }

    /** Raises the revision above another partition's, so that a key's revisions keep increasing when it moves here. */
    void skipPast(final long revision)
    {
        keyspace.skipTo(Math.max(revision, keyspace.revision()) + 2);
        lastDeletion = keyspace.revision();
    }

    /**
     * Records a restore from a backup. Validation must know of it, because a restore can reset an overwritten key to
     * the version that a transaction had read.
     */
    void onRestored()
    {
        restoredAt = keyspace.revision();
    }

    long restoredAt()
    {
        return restoredAt;
    }

    void write(final FieldWriter out)
    {
        out.writeAll(Stream.ofNullable(span).toList(), Span::write).writeInt(next).writeLong(lastDeletion)
            .writeLong(restoredAt);
    }

    void read(final FieldReader in)
    {
        span = in.readAll(Span::read).stream().findFirst().orElse(null);
        next = in.readInt();
        lastDeletion = in.readLong();
        restoredAt = in.readLong();
    }
}
