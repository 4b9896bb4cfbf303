// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.Entry;

/**
 * A journal's records, and an index from slots to records. A slot can have several records, and the core chooses the
 * <em>current</em> one with {@link #place}, {@link #stage} and {@link #adopt}. The choice depends only on the records,
 * so {@link #replay} after a crash rebuilds the same state.
 */
public interface JournalRecords
{
    /** Makes the record that was last appended or replayed the current one for its slot. */
    void place(long slot);

    /**
     * Stages the record that was last appended or replayed, that is, sets it aside for {@link #adopt}. The slot's
     * current record does not change yet.
     */
    void stage(long slot);

    /** Makes any staged records in {@code [fromSlot, throughSlot]} current, and discards all other staged records. */
    void adopt(long fromSlot, long throughSlot);

    void dropStaged();

    /**
     * Removes the entries above {@code slot} that were accepted at a ballot below {@code ballot}. An entry above {@code
     * slot} that has at least this ballot is known to be decided, and is kept.
     */
    void dropAbove(long slot, long ballot);

    /** Removes all entries through a slot. Those slots stay truncated even if records for them are appended later. */
    void dropThrough(long slot);

    /**
     * Reads a slot's current entry, whose body is valid until the next read or append. Returns false if the slot is
     * empty or its entry is damaged.
     */
    boolean read(long slot, Entry into);

    /** Reads a slot's staged entry, whose body is valid until the next read or append. */
    boolean readStaged(long slot, Entry into);

    /**
     * Reads only the header of a slot's current entry, even if the body is damaged. False if the slot is empty,
     * or if the header is damaged too.
     */
    boolean readHeader(long slot, Entry into);

    /** Whether a slot's current entry is known to be damaged. A failed {@link #read} may have just found that out. */
    boolean isFaulty(long slot);

    /** First slot that is not truncated; at least 1. */
    long firstSlotKept();

    /** The highest slot that has a current entry, or {@code firstSlotKept() - 1} if none has. */
    long lastSlot();

    /** The position in bytes at which the last record ends. */
    long tailPosition();

    /**
     * Passes every record to a handler, in append order. The handler repeats the calls to {@link #place},
     * {@link #stage} and so on that were made when the records were written. Called once, before any other method. If
     * older records were deleted, the first record is a checkpoint of the acceptor.
     */
    void replay(RecordHandler handler);
}
