// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.time.Duration;
import java.util.List;

/**
 * The state of a lease, as returned by {@link LeaseTable#status}.
 *
 * @param id   of the lease.
 * @param ttl  its full time to live.
 * @param left the time until it expires, unless it is renewed.
 * @param keys the keys that are deleted when it ends, in byte order.
 */
public record LeaseStatus(long id, Duration ttl, Duration left, List<byte[]> keys)
{
    private static final int MIN_LENGTH = 4;

    static LeaseStatus read(final long id, final MessageReader in)
    {
        in.readLong();
        final Duration ttl = Duration.ofNanos(in.readLong());
        final Duration left = Duration.ofNanos(in.readLong());
        return new LeaseStatus(id, ttl, left, List.copyOf(in.readList(MIN_LENGTH, MessageReader::readBytes)));
    }
}
