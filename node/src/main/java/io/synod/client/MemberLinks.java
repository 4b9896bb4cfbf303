// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.annotation.Internal;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.RequestOutbox;

/** The connections from a client to the members. */
@Internal
public interface MemberLinks
{
    /**
     * Ids of the members.
     *
     * @return the same array until the members change.
     */
    int[] memberIds();

    /**
     * The members have changed: connects to those that are new, and to those that have moved. {@link #memberIds} is
     * another array then.
     */
    default void follow(final ClusterMembers members)
    {
        // Only links over a network can change.
    }

    /**
     * Another cluster answers than before, perhaps restored from a backup. What is known of the members counts no
     * longer: epochs may begin at 1 again.
     *
     * @param formation of that cluster.
     */
    default void replaced(final long formation)
    {
        // Only links over a network can change.
    }

    /** A member has reported the formation of its log, which is not 0. */
    default void onFormation(final long formation)
    {
        // Only the links to a named log compare it with what other connections have seen.
    }

    /** Whether these are links to the replicas of a named log, which share their streams with those of other logs. */
    default boolean isNamedLog()
    {
        return false;
    }

    /** Bytes that a subscription may have in flight and waiting; 0 if it has its own stream, and needs no credit. */
    default int creditWindow()
    {
        return 0;
    }

    /**
     * The longest command that fits into a frame, in bytes.
     *
     * @return always the same.
     */
    int maxCommandLength();

    /**
     * Bytes of commands that are sent together: more would not fit into one datagram.
     *
     * @return length of a batch as in {@link RequestOutbox#sendAppendBatch}; 0 if commands are not to wait for others.
     */
    int maxBatchLength(int memberId);

    /** Whether the member is connected. */
    boolean isUp(int memberId);

    /**
     * The longest frame that fits into a datagram to a member; 0 if that is unknown. It drops when the stream is
     * replaced because of the path's MTU, which loses the commands in flight.
     */
    default int maxWholeLength(final int memberId)
    {
        return 0;
    }

    /** Whether the commands that were sent to a member are no longer on their way. False if the links cannot tell. */
    default boolean isDelivered(final int memberId)
    {
        return false;
    }

    /**
     * Number of clients that share the way to the members. The more there are, the fewer keep-alives each sends.
     *
     * @return 1 for a client alone.
     */
    default int sharers()
    {
        return 1;
    }

    /**
     * Sends messages to a member.
     *
     * @return valid until the next call; do not keep it.
     */
    RequestOutbox outbox(int memberId);

    /**
     * Tells a member the response channel of this client.
     *
     * @return false if there is no room now, or the channel is not known yet.
     */
    boolean sendConnect(int memberId);
}
