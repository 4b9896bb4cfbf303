// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;

/**
 * Notified of the partitions that a consumer gains and loses. Calls are made during {@link TopicConsumer#poll}, before
 * that poll delivers any record, and during {@link TopicConsumer#close}. They never overlap with the handler of
 * records. They may block, for example to wait for a commit. An exception propagates to the caller of {@code poll} or
 * {@code close}.
 */
public interface AssignmentListener
{
    /**
     * Called before the first record of these partitions. An application that stores its own offsets calls
     * {@link Assignment#seek} here. If this method throws, nothing is delivered, and the next poll calls it again.
     */
    default void onAssigned(final List<Assignment> assignments)
    {
        // Most applications need no notification.
    }

    /**
     * Called after the last record of these partitions. If {@link Assignment#isHeld} is still true, the next owner
     * waits until this method returns, so finish and commit pending work here. Otherwise the lease was lost, and
     * another consumer may own the partitions already. If this method throws, the partitions are released without a
     * final commit.
     */
    default void onRevoked(final List<Assignment> assignments)
    {
        // Most applications need no notification.
    }
}
