// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * Runs one partition's side of a split, in which a source partition moves its upper keys to a new partition, the
 * target. The source goes through these phases:
 * <pre>
 *   OFFERED   the target has been asked; nothing is locked yet
 *   DRAINING  new transactions on the keys are refused, and the prepared ones finish
 *   COPYING   the keys are sent, one message at a time; after the last, the source hands the key range over
 * </pre>
 */
final class Splitter
{
    /** How long the target has to respond to an offer. After that, another split may replace this one. */
    private static final long OFFER_NS = 5_000_000_000L;
    private static final int CHUNK_LENGTH = 64 << 10;
    private static final int SWEPT_AT_ONCE = 8192;
    private static final int NONE = 0;
    private static final int OFFERED = 1;
    private static final int DRAINING = 2;
    private static final int COPYING = 3;

    private final PartitionKeys keys;
    private final LockTable locks;
    private final Siblings siblings;
    private int phase = NONE;
    private int target = Wire.NOBODY;
    private long offeredNs;
    private byte[] splitKey;
    private byte[] cursor;
    /** The partition that is moving or has moved keys here. A partition accepts only one offer of keys, ever. */
    private int source = Wire.NOBODY;
    /** Whether keys that were handed over remain to be deleted. */
    private boolean isSweeping;

    Splitter(final PartitionKeys keys, final LockTable locks, final Siblings siblings)
    {
        this.keys = keys;
        this.locks = locks;
        this.siblings = siblings;
    }

    int target()
    {
        return target;
    }

    boolean isSweeping()
    {
        return isSweeping;
    }

    boolean isUnused()
    {
        return keys.span == null && source == Wire.NOBODY;
    }

    boolean isMoving()
    {
        return phase >= DRAINING;
    }

    boolean isMoving(final TxnPart part)
    {
        return isMoving() && !part.isWithin(new Span(keys.span.from(), splitKey));
    }

    Verdict begin(final byte[] key, final int newTarget, final long timeNs)
    {
        if (keys.span == null || !keys.span.has(key) || Arrays.equals(key, keys.span.from()))
        {
            return Verdict.MOVED;
        }
        if (phase >= DRAINING || phase == OFFERED && timeNs - offeredNs < OFFER_NS || !siblings.hasRoom(newTarget))
        {
            return Verdict.BUSY;
        }
        phase = OFFERED;
        target = newTarget;
        splitKey = key;
        offeredNs = timeNs;
        siblings.send(target, Wire.begin(Wire.OFFER));
        return Verdict.OK;
    }

    void onMessage(final int from, final int kind, final FieldReader in)
    {
        if (kind == Wire.OFFER)
        {
            final boolean isAccepted = isUnused();
            source = isAccepted ? from : source;
            siblings.send(from, Wire.begin(Wire.OFFER_REPLY).writeBoolean(isAccepted));
        }
        else if (from == target && kind == Wire.OFFER_REPLY && phase == OFFERED)
        {
            phase = in.readBoolean() ? DRAINING : NONE;
            target = phase == NONE ? Wire.NOBODY : target;
            onUnlocked();
        }
        else if (from == target && kind == Wire.MORE && phase == COPYING)
        {
            copy();
        }
        else if (from == source && keys.span == null && (kind == Wire.KEYS || kind == Wire.HAND_OVER))
        {
            receive(kind, in);
        }
    }

    private void receive(final int kind, final FieldReader in)
    {
        keys.skipPast(in.readLong());
        if (kind == Wire.KEYS)
        {
            keys.apply(in.readAll(KeyWrite::read));
            siblings.send(source, Wire.begin(Wire.MORE));
        }
        else
        {
            keys.span = Span.read(in);
            keys.next = in.readInt();
        }
    }

    void onUnlocked()
    {
        if (phase == DRAINING && locks.blockerOf(Footprint.writing(new Span(splitKey, null))) == null)
        {
            phase = COPYING;
            cursor = splitKey;
            copy();
        }
    }

    private void copy()
    {
        final List<KeyWrite> chunk = new ArrayList<>();
        final int[] length = new int[1];
        final boolean isLast = keys.keyspace.scan(cursor, keys.span.limit(), 0, version ->
        {
            cursor = version.key();
            if (length[0] >= CHUNK_LENGTH)
            {
                return false;
            }
            final KeyWrite write = new KeyWrite(version.key(), version.value());
            length[0] += write.length();
            return chunk.add(write);
        });
        siblings.send(
            target, Wire.begin(Wire.KEYS).writeLong(keys.keyspace.revision()).writeAll(chunk, KeyWrite::write));
        if (isLast)
        {
            handOver();
        }
    }

    private void handOver()
    {
        final FieldWriter out = Wire.begin(Wire.HAND_OVER).writeLong(keys.keyspace.revision());
        new Span(splitKey, keys.span.limit()).write(out);
        siblings.send(target, out.writeInt(keys.next));
        keys.span = new Span(keys.span.from(), splitKey);
        keys.next = target;
        phase = NONE;
        target = Wire.NOBODY;
        sweep();
    }

    /** Cancels the split of which this partition is the source. */
    void cancel()
    {
        phase = NONE;
        target = Wire.NOBODY;
    }

    /**
     * Adopts the key range that {@link StoreRepair} has assigned, and deletes the keys outside it. A null span makes
     * the partition unused again.
     */
    void own(final Span span, final int next)
    {
        final boolean isSmaller = span != null && span.limit() != null &&
            (keys.span == null || Span.isBelow(span.limit(), keys.span.limit()));
        keys.span = span;
        keys.next = next;
        if (span == null)
        {
            final List<KeyWrite> deletes = new ArrayList<>();
            keys.keyspace.scan(Span.ALL.from(), null, 0, version -> deletes.add(new KeyWrite(version.key(), null)));
            keys.apply(deletes);
            source = Wire.NOBODY;
        }
        else if (isSmaller)
        {
            sweep();
        }
    }

    /**
     * Deletes the next batch of the keys that were handed over. It also drops the history, so that watches do not
     * report these keys as deleted.
     */
    void sweep()
    {
        final List<KeyWrite> deletes = new ArrayList<>();
        isSweeping = !keys.keyspace.scan(keys.span.limit(), null, 0,
            version -> deletes.add(new KeyWrite(version.key(), null)) && deletes.size() < SWEPT_AT_ONCE);
        keys.apply(deletes);
        keys.skipPast(0);
    }

    void write(final FieldWriter out)
    {
        out.writeByte(phase).writeInt(target).writeLong(offeredNs).writeBytes(splitKey).writeBytes(cursor)
            .writeInt(source)
            .writeBoolean(isSweeping);
    }

    void read(final FieldReader in)
    {
        phase = in.readByte();
        target = in.readInt();
        offeredNs = in.readLong();
        splitKey = in.readBytesOrNull();
        cursor = in.readBytesOrNull();
        source = in.readInt();
        isSweeping = in.readBoolean();
    }
}
