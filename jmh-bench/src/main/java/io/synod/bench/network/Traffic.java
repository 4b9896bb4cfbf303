// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.util.Arrays;

/**
 * The counters of the relay, the process that carries a {@link Rig}'s packets. They count either from its start, or
 * between two readings.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record Traffic(long[] counters)
{
    private static final int DELIVERED = 0;
    private static final int LATE_NS = 1;
    private static final int FIRST_LINK = 2;

    /** Returns what was counted after an earlier reading. */
    public Traffic since(final Traffic earlier)
    {
        final long[] difference = new long[counters.length];
        Arrays.setAll(difference, i -> counters[i] - earlier.counters[i]);
        return new Traffic(difference);
    }

    /** Returns the bytes that all hosts sent to {@code host}, including IP headers and dropped packets. */
    public long bytesTo(final int host)
    {
        long bytes = 0;
        for (int from = 0; from < Rig.HOSTS; from++)
        {
            bytes += counters[FIRST_LINK + from * Rig.HOSTS + host];
        }
        return bytes;
    }

    /** Returns the mean time by which the relay delivered packets late. */
    public double lateMs()
    {
        return counters[LATE_NS] / 1e6 / Math.max(1, counters[DELIVERED]);
    }
}
