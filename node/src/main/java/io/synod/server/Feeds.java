// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import io.synod.feed.TimeSearch;

/** Takes the requests of clients for subscriptions and backups, which another thread serves. */
public interface Feeds
{
    /**
     * Opens a subscription, or moves an open one to another command.
     *
     * @param fromSequence first command to send, at least 1.
     */
    void subscribe(long connectionId, long subscriptionId, long fromSequence);

    /** Raises a subscription's limit: see {@link io.synod.transport.client.SubscriptionCredit}. */
    default void credit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        // Only named logs count credit.
    }

    /** Runs a search soon, on a thread that may wait for the disk. */
    void search(TimeSearch search);

    /** Closes a subscription. */
    void unsubscribe(long connectionId, long subscriptionId);

    /**
     * Sends a backup of the log to a client. Asking again has no effect while it is sent.
     *
     * @param leastSlot must be decided before it begins.
     */
    void backUp(long connectionId, long backupId, long leastSlot, long bytesPerSecond);
}
