// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/** A verdict, and the partition that it comes from or is about. */
public record PartitionVerdict(Verdict verdict, int partition)
{
    public void write(final FieldWriter out)
    {
        verdict.write(out);
        out.writeInt(partition);
    }

    public static PartitionVerdict read(final FieldReader in)
    {
        return new PartitionVerdict(Verdict.read(in), in.readInt());
    }
}
