// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;

/**
 * Bounds the coordinator's memory.
 *
 * @param groups     the number of groups, including those that only have offsets.
 * @param members    the number of members of one group.
 * @param groupBytes the size of one group with its subscriptions and assignments. It is stored as one value.
 * @param totalBytes the size of all groups.
 * @param minSession the shortest session timeout that a member may request.
 */
record GroupLimits(int groups, int members, int groupBytes, long totalBytes, Duration minSession)
{
    static final GroupLimits DEFAULTS = new GroupLimits(10_000, 1_000, 960 << 10, 64 << 20, Duration.ofSeconds(6));
    static final Duration MAX_SESSION = Duration.ofMinutes(30);
    /** The number of characters that a client may commit with an offset. */
    static final int MAX_METADATA_LENGTH = 4096;

    boolean allowsSession(final int timeoutMs)
    {
        return timeoutMs >= minSession.toMillis() && timeoutMs <= MAX_SESSION.toMillis();
    }
}
