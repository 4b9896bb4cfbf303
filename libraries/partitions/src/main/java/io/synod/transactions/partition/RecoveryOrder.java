// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.List;
import java.util.stream.Stream;

import io.synod.messaging.codec.FieldReader;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.Wire;

/**
 * The decisions of {@code synod recover} for one partition, sent as the message {@link Wire#RECOVER}. On receiving it,
 * the partition cancels any split, and finishes all prepared transactions.
 *
 * @param committed the prepared transactions that commit. All others abort.
 * @param span      the keys that the partition owns from now on; null for none.
 * @param next      the partition that starts at the span's limit.
 */
record RecoveryOrder(List<Stamp> committed, Span span, int next)
{
    byte[] toBytes()
    {
        return Wire.begin(Wire.RECOVER).writeAll(committed, Stamp::write)
            .writeAll(Stream.ofNullable(span).toList(), Span::write).writeInt(next).toBytes();
    }

    static RecoveryOrder read(final FieldReader in)
    {
        return new RecoveryOrder(
            in.readAll(Stamp::read), in.readAll(Span::read).stream().findFirst().orElse(null), in.readInt());
    }
}
