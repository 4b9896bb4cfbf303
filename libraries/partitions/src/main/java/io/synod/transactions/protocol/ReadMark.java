// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * A summary of what a transaction has read in a key range, used to check at commit that the range is unchanged. Any
 * later put raises {@code newest}, and a delete without a put lowers {@code count}. So the range is unchanged if and
 * only if both values are the same.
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
