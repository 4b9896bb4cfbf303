// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * What a transaction has seen in a span. Any later put has a revision above {@code newest}, and a delete without a put
 * lowers the count, so the span has the same contents exactly if both numbers are the same.
 *
 * @param count      the number of keys.
 * @param newest     the highest revision among them; 0 if there is none.
 * @param atRevision the partition's revision at the time of the read.
 */
public record ReadMark(Span span, int count, long newest, long atRevision)
{
    public int length()
    {
        return span.length() + 3 * Integer.BYTES + 2 * Long.BYTES;
    }

    public void write(final FieldWriter out)
    {
        span.write(out);
        out.writeInt(count).writeLong(newest).writeLong(atRevision);
    }

    public static ReadMark read(final FieldReader in)
    {
        return new ReadMark(Span.read(in), in.readInt(), in.readLong(), in.readLong());
    }
}
