// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.List;
import java.util.stream.Stream;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * What a partition reports about itself.
 *
 * @param span its key range, whose start never changes; null until a split has handed the range over.
 * @param next        the partition that starts at the span's limit, or {@link Wire#NOBODY}.
 * @param splitTarget the partition to which it is moving keys, or {@link Wire#NOBODY}.
 * @param open        the oldest transactions that hold locks here.
 * @param isUnused true if the partition owns no keys, and has not accepted a split's offer of keys.
 * @param isMoving whether the split's target has accepted, so that the split cannot be cancelled.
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
            out.writeInt(coordinator).writeLong(ageNs).writeAll(awaited, (partition, to) -> to.writeInt(partition));
        }

        private static Open read(final FieldReader in)
        {
            return new Open(Stamp.read(in), in.readInt(), in.readLong(), in.readAll(FieldReader::readInt));
        }
    }

    public void write(final FieldWriter out)
    {
        out.writeAll(Stream.ofNullable(span).toList(), Span::write)
            .writeInt(next).writeInt(splitTarget).writeLong(keys).writeLong(bytes).writeAll(open, Open::write)
            .writeBoolean(isUnused).writeBoolean(isMoving);
    }

    public static Description read(final FieldReader in)
    {
        return new Description(in.readAll(Span::read).stream().findFirst().orElse(null),
            in.readInt(), in.readInt(), in.readLong(), in.readLong(), in.readAll(Open::read), in.readBoolean(),
            in.readBoolean());
    }
}
