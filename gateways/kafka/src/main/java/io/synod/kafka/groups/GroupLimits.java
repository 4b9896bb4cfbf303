// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;

/**
 * The limits that bound the group coordinator's memory use.
 *
 * @param groups     the number of groups, including those that only have offsets.
 * @param members    the number of members of one group.
 * @param groupBytes the size of one group with its subscriptions and assignments. A group is stored as one value.
 * @param totalBytes the size of all groups.
 * @param minSession the shortest session timeout that a member may request.
 */
record GroupLimits(int groups, int members, int groupBytes, long totalBytes, Duration minSession)
{
    static final GroupLimits DEFAULTS = new GroupLimits(10_000, 1_000, 960 << 10, 64 << 20, Duration.ofSeconds(6));
    static final Duration MAX_SESSION = Duration.ofMinutes(30);
    /** The maximum length, in characters, of the metadata that a client commits with an offset. */
    static final int MAX_METADATA_LENGTH = 4096;

    /** Lowers the size of a group to what fits one command. A write that fails would end the term for all groups. */
    GroupLimits withinCommands(final int maxCommandLength)
    {
        final int fitting = maxCommandLength - maxCommandLength / 16;
        return new GroupLimits(groups, members, Math.min(groupBytes, fitting), totalBytes, minSession);
    }

    boolean allowsSession(final int timeoutMs)
    {
        return timeoutMs >= minSession.toMillis() && timeoutMs <= MAX_SESSION.toMillis();
    }
}
