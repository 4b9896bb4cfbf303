// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.util.Arrays;
import java.util.stream.IntStream;

/** The counters of the relay that carries a {@link Rig}'s packets, since its start or since an earlier reading. */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record Traffic(long[] counters)
{
    private static final int DELIVERED = 0;
    private static final int LATE_NS = 1;
    private static final int FIRST_LINK = 2;

    public Traffic since(final Traffic earlier)
    {
        final long[] difference = new long[counters.length];
        Arrays.setAll(difference, i -> counters[i] - earlier.counters[i]);
        return new Traffic(difference);
    }

    /** Returns the bytes that all hosts sent to {@code host}, including IP headers and dropped packets. */
    public long bytesTo(final int host)
    {
        return IntStream.range(0, Rig.HOSTS).mapToLong(from -> counters[FIRST_LINK + from * Rig.HOSTS + host]).sum();
    }

    /** Returns the mean time by which the relay delivered packets late. */
    public double lateMs()
    {
        return counters[LATE_NS] / 1e6 / Math.max(1, counters[DELIVERED]);
    }
}
