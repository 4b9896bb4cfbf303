// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

/**
 * The entries that a journal has found damaged since startup, and the means to repair them. Such an entry is
 * {@linkplain JournalRecords#isFaulty faulty} until it is repaired or replaced. Only the replica thread calls this
 * port. The defaults describe a journal that is never damaged.
 */
public interface JournalRepairs
{
    JournalRepairs NONE = new JournalRepairs()
    {
    };

    /** Tells the journal the time, and lets it examine some of the damage that other threads have reported. */
    default int review(final long nowNs)
    {
        return 0;
    }

    /** The first damaged slot from the given one on, or {@link Slot#NONE}. */
    default long nextDamaged(final long fromSlot)
    {
        return Slot.NONE;
    }

    /** The number of damaged records found so far. It never decreases. */
    default long found()
    {
        return 0;
    }

    /** Reads a damaged entry again, in case the fault was transient. */
    default void recheck(final long slot)
    {
    }

    /**
     * Overwrites a damaged entry with a peer's copy, if that restores exactly the bytes that were once appended.
     * Returns false if the peer has another value, or if too much of the record's header is lost.
     */
    default boolean restore(final Entry copy)
    {
        return false;
    }

    /** Declares whether the search for intact copies has failed. Readers then stop waiting for a repair. */
    default void noCopy(final boolean isNoCopy)
    {
    }
}
