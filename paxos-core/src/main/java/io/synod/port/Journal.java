// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import org.agrona.MutableDirectBuffer;

import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;

/**
 * A member's persistent state: an append-only sequence of records, and an index from slots to records. Only the replica
 * thread writes to it.
 * <p>
 * A record can be read as soon as it is appended. It is <em>durable</em> once the replica's caller invokes {@code
 * Replica.onDurable} with a position at or after the end of the record. Each append returns that end position, or
 * {@link #FULL}, and does not retain its arguments.
 */
public interface Journal extends JournalRecords
{
    /** Returned by an append if there is no space. Nothing was written. */
    long FULL = -1;

    /** Returned by {@link #openBody} if there is no space. */
    int NO_SPACE = -1;

    /** Prepares space for a later {@link #openBody} of this length. Returns whether the space is available now. */
    default boolean prepareSpace(final int maxLength)
    {
        return true;
    }

    /**
     * Reserves space at the tail for an entry's body, which the caller builds in the journal's buffer. Returns the
     * body's offset in {@link #bodyBuffer()}, or {@link #NO_SPACE}.
     */
    int openBody(int maxLength);

    /** Like {@link #openBody}, for an entry that {@linkplain #mayUseReserve may use the reserve}. */
    default int openBodyInReserve(final int maxLength)
    {
        return openBody(maxLength);
    }

    /**
     * Whether an entry may use the space that a full journal keeps for changing the membership. That is true of the
     * membership entry itself, and of the entry without commands that a new leader must decide first.
     */
    static boolean mayUseReserve(final Entry entry, final long recoveryEnd)
    {
        return entry.kind() == EntryKind.MEMBERSHIP ||
            entry.kind() == EntryKind.NO_OP && entry.slot() <= recoveryEnd + 1;
    }

    /**
     * Returns the length to pass to {@link #openBody} for a batch whose first command occupies {@code firstLength}
     * bytes. The result is between {@code firstLength} and {@code maxLength}.
     */
    default int batchLength(final int firstLength, final int maxLength)
    {
        return maxLength;
    }

    /** Whether this is one of many journals in a process. If so, the replica allocates its tables on demand. */
    default boolean isSmall()
    {
        return false;
    }

    /** The buffer into which the open body is written. It is valid until the next append. */
    MutableDirectBuffer bodyBuffer();

    /**
     * Appends the entry whose body was written in place, like {@link #appendAccept}. The entry's length is the number
     * of bytes written. This method computes and sets the checksum; all other fields must be set already.
     */
    long closeBody(long chainFrom, long recoveryEnd, Entry entry);

    /** Appends an accepted entry with its body. The other parameters are as for {@link Outbox#sendAccept}. */
    long appendAccept(long chainFrom, long recoveryEnd, Entry entry);

    /** Like {@link #appendAccept}, without the body: records that a slot's value was accepted at a higher ballot. */
    long appendReAccept(long ballot, long chainFrom, long recoveryEnd, long slot);

    /** Appends an entry that a peer knows to be decided, with the ballot at which the peer had accepted it. */
    long appendDecidedEntry(Entry entry);

    long appendPromise(long ballot);

    /** Appends a hint for the next restart: this member has the decided entries of all slots through the given slot. */
    long appendDecidedMark(long decidedThrough);

    /**
     * Appends a checkpoint of the acceptor, which allows the deletion of earlier records. It also serves as a
     * {@linkplain #appendDecidedMark decided mark}.
     */
    long appendState(AcceptorState state);

    /** Whether the newest segment file still lacks a checkpoint of the acceptor, which {@link #appendState} writes. */
    boolean isStateDue();

    /**
     * Whether only the space reserved for promises and snapshots is left. The replica then skips optional calls of
     * {@link #appendDecidedMark}.
     */
    default boolean isNearlyFull()
    {
        return false;
    }

    /** Records that a snapshot replaces all slots through {@code slot}, whose entries have at most this ballot. */
    long appendSnapshot(long ballot, long slot);

    /** The damage that this journal finds while the member runs. */
    default JournalRepairs repairs()
    {
        return JournalRepairs.NONE;
    }
}
