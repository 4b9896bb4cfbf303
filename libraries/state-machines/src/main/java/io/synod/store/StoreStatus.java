// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/**
 * The size and revisions of a store, as returned by {@link Store#status()}. See {@link StoreCapacity} for the remaining
 * capacity.
 *
 * @param revision       of the last change.
 * @param oldestRevision the oldest revision that can still be read and watched from.
 * @param keys           number of keys.
 * @param bytes          approximate size of all keys and values in a member's memory, without their history.
 * @param leases         number of leases.
 * @param digest equal on all members that have the same keys, values, revisions and leases.
 */
public record StoreStatus(long revision, long oldestRevision, long keys, long bytes, long leases, long digest)
{
    static StoreStatus read(final long revision, final MessageReader in)
    {
        in.readLong();
        return new StoreStatus(revision, in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong());
    }
}
