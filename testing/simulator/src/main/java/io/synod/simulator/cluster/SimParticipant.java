// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.List;

/** A client, as the fault injector sees it. */
public interface SimParticipant
{
    /** The client's links to a member, on which a link fault is injected. */
    List<SimLink> linksTo(int memberId);

    /** Crashes the client, and starts a new one in its place. */
    void crash();

    void pause(long durationNs);

    /** Ends the fault phase: the client sends no new requests, and its links are healed. */
    void finish();

    /** Called when the cluster has been restored from a backup, which loses the commands appended after it. */
    default void restore()
    {
    }

    /** Whether the client may keep a session open while the cluster is quiet. */
    default boolean keepsSession()
    {
        return false;
    }

    /** Whether the client may keep a subscription open while the cluster is quiet. */
    default boolean keepsFeed()
    {
        return false;
    }

    /** Whether the client has nothing left to wait for after {@link #finish}. */
    default boolean isSatisfied()
    {
        return true;
    }
}
