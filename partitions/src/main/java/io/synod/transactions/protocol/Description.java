// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.List;
import java.util.stream.Stream;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.FieldWriter;

/**
 * What a partition reports about itself.
 *
 * @param span        its keys; null until a split has handed them over. The start never changes.
 * @param next        the partition that starts at the span's limit, or {@link Wire#NOBODY}.
 * @param splitTarget the partition to which it is moving keys, or {@link Wire#NOBODY}.
 * @param open        the oldest transactions that hold locks here.
 * @param isUnused    whether no split has ever offered it keys. Release 0.1.0 does not report this, so it is false.
 * @param isMoving    whether the split's target has accepted, so that the split cannot be given up. False from 0.1.0.
 */
public record Description(
    Span span, int next, int splitTarget, long keys, long bytes, List<Open> open, boolean isUnused, boolean isMoving)
{
    /** A transaction that holds locks, and the partitions whose vote or decision it awaits. */
    public record Open(Stamp id, int coordinator, long ageNs, List<Integer> awaited)
    {
        private void write(final FieldWriter out)
        {
            id.write(out);
            out.putInt(coordinator).putLong(ageNs).putAll(awaited, (partition, to) -> to.putInt(partition));
        }

        private static Open read(final FieldReader in)
        {
            return new Open(Stamp.read(in), in.getInt(), in.getLong(), in.getAll(FieldReader::getInt));
        }
    }

    public void write(final FieldWriter out)
    {
        out.putAll(Stream.ofNullable(span).toList(), Span::write)
            .putInt(next).putInt(splitTarget).putLong(keys).putLong(bytes).putAll(open, Open::write)
            .putBoolean(isUnused).putBoolean(isMoving);
    }

    public static Description read(final FieldReader in)
    {
        return new Description(in.getAll(Span::read).stream().findFirst().orElse(null),
            in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getAll(Open::read),
            in.hasMore() && in.getBoolean(), in.hasMore() && in.getBoolean());
    }
}
