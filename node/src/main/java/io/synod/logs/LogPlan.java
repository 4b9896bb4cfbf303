// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.Objects;

import io.synod.LogOptions;
import io.synod.protocol.MemberSet;

/**
 * The settings that a node needs to run a replica of a named log. The plan is stored in the replica's directory, so
 * that the replica can start without consulting the catalog.
 *
 * @param id        the {@code groupId} of the log's frames.
 * @param founders  the {@link MemberSet} of the first replicas.
 * @param isJoining whether an empty replica waits to be admitted. Otherwise it forms the log with the other founders.
 */
public record LogPlan(int id, String name, long founders, boolean isJoining, LogOptions options)
{
    /** The id of the catalog, the log that lists all named logs. Forming it requires all of its founders. */
    public static final int CATALOG = 1;

    private static final long CATALOG_SNAPSHOT_INTERVAL = 4 << 20;

    public LogPlan
    {
        if (id < CATALOG || name.isEmpty() || !name.chars().allMatch(c -> c > ' ' && c <= '~'))
        {
            throw new IllegalArgumentException("a named log needs a positive id and a name in printable ASCII");
        }
        Objects.requireNonNull(options, "options must not be null");
        if (id == CATALOG && options.snapshotInterval().isEmpty())
        {
            // Supply the catalog's snapshot interval, because a restore writes its plan without options.
            options = options.withSnapshotInterval(CATALOG_SNAPSHOT_INTERVAL);
        }
    }
}
