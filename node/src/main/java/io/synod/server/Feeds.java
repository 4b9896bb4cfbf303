// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import io.synod.feed.Selection;
import io.synod.feed.TimeSearch;
import io.synod.transport.client.BackupKind;

/** Receives clients' requests for subscriptions and backups, which another thread serves. */
public interface Feeds
{
    /** Opens a subscription at a sequence, which is at least 1, or moves an open subscription there. */
    void subscribe(long connectionId, long subscriptionId, long fromSequence, Selection selection);

    /** Raises a subscription's limit: see {@link io.synod.transport.client.SubscriptionCredit}. */
    default void credit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        // Only the feeder keeps track of credit.
    }

    /** Queues a search by time, to be run on a thread that may block on the disk. */
    void search(TimeSearch search);

    void unsubscribe(long connectionId, long subscriptionId);

    /**
     * Serves a request for a backup of the log. A repeated request has no effect while the backup is being sent.
     *
     * @param leastSlot the slot that must be decided before the backup starts.
     */
    void backUp(long connectionId, BackupKind kind, long backupId, long leastSlot, long bytesPerSecond);
}
