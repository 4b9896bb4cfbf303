// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SubscriptionCredit;

/** The connections from a client to the members. */
public interface MemberLinks
{
    /** Returns the ids of the members. The same array is returned until the membership changes. */
    int[] memberIds();

    /**
     * Applies a membership change: connects to new members, and to those that have moved. {@link #memberIds} then
     * returns a new array.
     */
    default void follow(final ClusterMembers members)
    {
        // Only links over a network can change.
    }

    /**
     * Called when a different cluster responds, perhaps one restored from a backup. The known membership is obsolete,
     * and epochs may restart at 1. {@code formation} is the new formation id, which a cluster or log gets each time it
     * is created or restored.
     */
    default void replaced(final long formation)
    {
        // Only links over a network can change.
    }

    /** Called when a member has reported the formation id of its log, which is not 0. */
    default void onFormation(final long formation)
    {
        // Only links over a network compare the id with the one that other connections have seen.
    }

    /** Called when a member has reported its version of the client schema, by which requests must be encoded. */
    default void onVersion(final int memberId, final int version)
    {
        // Only links over a network meet other versions.
    }

    /** Whether the connections of this client or node have seen more than one cluster at these addresses. */
    default boolean wasReplaced()
    {
        return false;
    }

    /** Whether these are links to the replicas of a named log, which share their streams with those of other logs. */
    default boolean isNamedLog()
    {
        return false;
    }

    /** The flow control window of a subscription, in bytes, if it uses credit. */
    default int creditWindow()
    {
        return SubscriptionCredit.INITIAL;
    }

    /**
     * A running count of the datagrams from a member on the subscription's stream. They may be parts of a message, or
     * be for another subscription on the same stream.
     */
    default long datagrams(final int memberId)
    {
        return 0;
    }

    /** A running count of the bytes of commands among these datagrams. */
    default long commandBytes(final int memberId)
    {
        return 0;
    }

    /** The least time between keep-alives; 0 unless the network path is congested. */
    default long quietNs(final int memberId)
    {
        return 0;
    }

    /** The longest command that fits into a frame, in bytes. It never changes. */
    int maxCommandLength();

    /**
     * The maximum length of a batch for {@link RequestOutbox#sendAppend}, so that it fits into one datagram; 0 if
     * commands should not be batched.
     */
    int maxBatchLength(int memberId);

    boolean isUp(int memberId);

    /**
     * The longest frame that fits into a datagram to a member; 0 if that is unknown. It decreases if the network path
     * has a smaller MTU. The stream is then replaced, and the commands in flight are lost.
     */
    default int maxWholeLength(final int memberId)
    {
        return 0;
    }

    /** Whether the commands sent to a member are no longer in transit. False if the links cannot determine that. */
    default boolean isDelivered(final int memberId)
    {
        return false;
    }

    /** The number of clients that share these channels, at least 1. With more clients, each sends fewer keep-alives. */
    default int sharers()
    {
        return 1;
    }

    /** Returns the outbox for messages to a member. It is valid only until the next call. */
    RequestOutbox outbox(int memberId);

    /**
     * Sends a Connect message, which gives a member the channel on which this client receives responses. Returns false
     * under back pressure, or if that channel is not known yet.
     */
    boolean sendConnect(int memberId);
}
