// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A named log as its replicas report it.
 *
 * @param info          the log's options and state, from the catalog.
 * @param replicas      the members that have a replica or should have one, in ascending order.
 * @param isInfoCurrent false if no leader of the catalog responded. In that case, {@code info} comes from one member's
 *     copy of the catalog, and may be stale.
 */
public record LogDescription(LogInfo info, List<ReplicaInfo> replicas, boolean isInfoCurrent)
{
    /** Checks that nothing is null, and copies the list. */
    public LogDescription
    {
        Objects.requireNonNull(info, "info must not be null");
        replicas = List.copyOf(replicas);
    }

    /** Returns the replica that leads; empty if the log has no leader, or its leader did not respond. */
    public Optional<ReplicaInfo> leader()
    {
        return replicas.stream().filter(replica -> replica.role() == ReplicaInfo.Role.LEADER).findFirst();
    }
}
