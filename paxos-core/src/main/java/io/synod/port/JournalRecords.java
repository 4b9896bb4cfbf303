// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.Entry;

/**
 * The records of a journal, and an index from slots to records. The core says which record counts for a slot
 * ({@link #place}, {@link #stage}, {@link #adopt}). It decides that from the records alone, so that {@link #replay}
 * after a crash leads to the same state.
 */
public interface JournalRecords
{
    /** Makes the last record appended (or replayed) the one that counts for its slot. */
    void place(long slot);

    /** Keeps the last record appended (or replayed) aside. The record that counts for its slot does not change yet. */
    void stage(long slot);

    /**
     * Makes the records kept aside for the slots in {@code [fromSlot, throughSlot]} count, and forgets all others that
     * are kept aside. The range may be empty.
     */
    void adopt(long fromSlot, long throughSlot);

    /** Forgets all records kept aside. */
    void dropStaged();

    /**
     * Removes the entries above a slot that were accepted below a ballot. Others above the slot are known to be
     * decided, and stay.
     */
    void dropAbove(long slot, long ballot);

    /**
     * Removes all entries up to and including a slot. From now on they count as truncated, also for records that are
     * appended later.
     */
    void dropThrough(long slot);

    /**
     * Reads the entry that counts for a slot. Its body stays valid until the next read or append. Returns false if the
     * slot holds no entry, or a damaged one.
     */
    boolean read(long slot, Entry into);

    /** Reads the record kept aside for a slot. Its body stays valid until the next read or append. */
    boolean readStaged(long slot, Entry into);

    /**
     * Reads the entry that counts for a slot without its body, which may be damaged. Returns false if the slot holds no
     * entry.
     */
    boolean readHeader(long slot, Entry into);

    /** Whether the body of the entry that counts for a slot is damaged. */
    boolean isFaulty(long slot);

    /** First slot that is not truncated; at least 1. */
    long firstSlotKept();

    /** Greatest slot with an entry that counts; {@code firstSlotKept() - 1} if there is none. */
    long lastSlot();

    /** The position in bytes at which the last record ends. */
    long tailPosition();

    /**
     * Hands every record to a handler, in the order in which they were appended. The handler calls {@link #place},
     * {@link #stage} and the others again, as it did when the records were written. Called once, before anything else.
     * If older records were removed, the first one is a state of the acceptor.
     */
    void replay(RecordHandler handler);
}
