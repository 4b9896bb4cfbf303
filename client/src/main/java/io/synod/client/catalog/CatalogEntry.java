// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.List;
import java.util.stream.IntStream;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.protocol.MemberSet;

/**
 * What the catalog knows about one log.
 *
 * @param token a random number from the client that created the log. Unlike the id, it stays the same if the creation
 *     starts over on other nodes.
 * @param revision   the sequence of the command that last changed this entry.
 * @param wanted the nodes that should have replicas of the log, and its wanted leader.
 * @param actual     the newest membership that a leader of the log has reported.
 * @param absent     the nodes that should have a replica, and have reported that they do not.
 * @param applicants the absent nodes that have started an empty replica, which waits to be admitted.
 */
public record CatalogEntry(
    int id,
    String name,
    LogOptions options,
    long token,
    long revision,
    Placement wanted,
    LogMembership actual,
    long absent,
    long applicants)
{
    /**
     * Returns whether the log is still being created, which lasts until its first leader reports its membership. No
     * client learns the id before then, so the log has no commands.
     */
    public boolean isCreating()
    {
        return actual.epoch() == 0;
    }

    /** Returns whether the log's membership matches its wanted placement, and no replica is missing. */
    public boolean isSettled()
    {
        return !isCreating() && absent == MemberSet.EMPTY &&
            actual.voters() == wanted.voters() && actual.learners() == wanted.learners();
    }

    /** Returns the nodes that have a replica, or should have one. */
    public long nodes()
    {
        return wanted.members() | actual.members();
    }

    public LogInfo info()
    {
        final long members = isCreating() ? wanted.members() : actual.members();
        final List<Integer> replicas =
            IntStream.range(0, Long.SIZE).filter(node -> MemberSet.contains(members, node)).boxed().toList();
        final LogInfo.State formed = isSettled() ? LogInfo.State.LIVE : LogInfo.State.MOVING;
        return new LogInfo(name, id, options, replicas, isCreating() ? LogInfo.State.CREATING : formed);
    }
}
