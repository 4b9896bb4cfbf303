// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.List;
import java.util.Objects;

/**
 * A named log as the cluster's catalog describes it.
 *
 * @param name     the log's name.
 * @param id       identifies the log in its cluster. Ids are never reused, not even when a name is.
 * @param options  the log's current options.
 * @param replicas the ids of the members that have a replica, in ascending order.
 * @param state    what the cluster is doing with the log.
 */
public record LogInfo(String name, int id, LogOptions options, List<Integer> replicas, State state)
{
    /** The phases in a log's lifecycle. Later releases may add constants. */
    public enum State
    {
        /** The replicas are starting. If a member that has a replica fails meanwhile, the log gets a new id. */
        CREATING,
        /** The log is running on its replicas. */
        LIVE,
        /** A replica is being added or removed. The log remains available. */
        MOVING
    }

    /** Checks that nothing is null, and copies the list. */
    public LogInfo
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(options, "options must not be null");
        Objects.requireNonNull(state, "state must not be null");
        replicas = List.copyOf(replicas);
    }
}
