// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

/**
 * Notified of the partitions that a worker of a {@link WorkAllocation} gets and loses. For each partition, calls are
 * made one at a time. They may block and may close the allocation. Exceptions are printed.
 */
public interface WorkListener
{
    /**
     * Called when this worker has become the only owner of a partition. If this method throws, the worker releases the
     * partition and waits for it again.
     *
     * @param lock reports whether the worker still owns the partition, and has a fencing token.
     */
    void onAssigned(int partition, HeldLock lock);

    /** Called when this worker no longer owns a partition. */
    void onRevoked(int partition);
}
