// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * A unique timestamp, used as the id of one attempt to commit, and as a transaction's <i>ticket</i>. After a conflict,
 * a transaction queues for its keys (<i>claims</i> them), and the lowest ticket goes first.
 *
 * @param bornNs the client's estimate of the coordinator's replicated time.
 * @param client a random number that identifies the client.
 * @param number a counter that the client increments for each stamp.
 */
public record Stamp(long bornNs, long client, long number) implements Comparable<Stamp>
{
    /** The ticket of a transaction that has had no conflict yet. */
    public static final Stamp LAST = new Stamp(Long.MAX_VALUE, 0, 0);

    @Override
    public int compareTo(final Stamp other)
    {
        return bornNs != other.bornNs ? Long.compare(bornNs, other.bornNs) :
            client != other.client ? Long.compare(client, other.client) : Long.compare(number, other.number);
    }

    public void write(final FieldWriter out)
    {
        out.writeLong(bornNs).writeLong(client).writeLong(number);
    }

    public static Stamp read(final FieldReader in)
    {
        return new Stamp(in.readLong(), in.readLong(), in.readLong());
    }

    @Override
    public String toString()
    {
        return Long.toHexString(bornNs) + "-" + Long.toHexString(client) + "-" + Long.toHexString(number);
    }
}
