// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.time.Duration;

import io.synod.Codec;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;

/** The partitions that a sink reads. A newly assigned partition is paused. One thread makes all calls. */
abstract class Source<R>
{
    /** A record, or else why it cannot be decoded. */
    record Item<R>(long sequence, long timeNs, R record, SynodException undecodable)
    {
    }

    /** Called during {@link #open}, {@link #poll} and {@link #close}. */
    interface Receiver<R>
    {
        void onAssigned(int partition);

        void onRevoked(int partition);

        void onItem(int partition, Item<R> item);

        void onTruncated(int partition, long firstSequence);
    }

    private long bytesRead;

    abstract int partitions();

    abstract OrderedLog log(int partition);

    abstract void open(Receiver<R> receiver) throws InterruptedException;

    /** Returns 0 if there was nothing to deliver. */
    abstract int poll(int limit, Duration timeout) throws InterruptedException;

    /** Resumes a partition at a sequence, or at {@link Offset#OLDEST}. */
    abstract void seek(int partition, long sequence);

    abstract void pause(int partition);

    /** The database has all records before this one. */
    abstract void onOffset(int partition, long nextSequence);

    abstract void close();

    final long sequenceOf(final int partition, final Start start)
    {
        if (start.kind() == Start.Kind.BEGINNING)
        {
            return Offset.OLDEST;
        }
        try (Subscription lookup = log(partition).subscribe(start, Codec.bytes(), Source::ignore))
        {
            // A time before the oldest retained record is reported as 1.
            final long sequence = lookup.nextSequence();
            return start.kind() == Start.Kind.TIME && sequence == 1 ? Offset.OLDEST : sequence;
        }
    }

    private static void ignore(final Object message)
    {
        // The subscription is never polled.
    }

    final long bytesRead()
    {
        return bytesRead;
    }

    /** Returns a codec that adds to {@link #bytesRead}. */
    final <T> Codec<T> counting(final Codec<T> codec)
    {
        return Codec.of(codec::encode, bytes ->
        {
            bytesRead += bytes.length;
            return codec.decode(bytes);
        });
    }
}
