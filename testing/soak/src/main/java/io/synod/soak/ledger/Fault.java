// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The time from the start of a procedure that disturbs clients to the end of the check after it. */
final class Fault
{
    /** How long a delivered record may stay uncommitted. Kafka's consumers commit every 5 s, and native ones sooner. */
    static final long COMMIT_DELAY_NS = TimeUnit.SECONDS.toNanos(10);

    final long startNs;
    /** The consumers whose offsets an operator has moved back. */
    final Set<String> rewound = new HashSet<>();
    /** The consumers that have no offsets, and so begin at their configured start. */
    final Set<String> withoutOffsets = new HashSet<>();
    long endNs = Long.MAX_VALUE;

    Fault(final long startNs)
    {
        this.startNs = startNs;
    }

    boolean includes(final long timeNs)
    {
        return startNs <= timeNs && timeNs <= endNs;
    }

    /** Whether a consumer may get a record again that it last received at the given time. */
    boolean mayRepeat(final String consumer, final long deliveredNs)
    {
        return deliveredNs + COMMIT_DELAY_NS >= startNs || rewound.contains(consumer) ||
            withoutOffsets.contains(consumer);
    }
}
