// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import org.agrona.MutableDirectBuffer;

import io.synod.protocol.Entry;

/**
 * Stores all that a member must remember: an append-only sequence of records, and an index from slots to records. Only
 * the replica's thread writes.
 * <p>
 * A record can be read as soon as it is appended. It is <em>durable</em> when the host calls {@code Replica.onDurable}
 * with a position at or above the end of the record. Each append returns that end position, or {@link #FULL}, and keeps
 * none of its arguments.
 */
public interface Journal extends JournalRecords
{
    /** Returned by an append if there is no room: nothing was written. */
    long FULL = -1;

    /** Returned by {@link #openBody} if there is no room. */
    int NO_ROOM = -1;

    /**
     * Asks for room for a body of this length, so that {@link #openBody} finds it soon. Returns whether there is room
     * now.
     */
    default boolean prepareRoom(final int maxLength)
    {
        return true;
    }

    /**
     * Reserves room at the tail for the body of an entry, so that it is written in place and never copied. Returns its
     * offset in {@link #bodyBuffer()}, or {@link #NO_ROOM}.
     */
    int openBody(int maxLength);

    /**
     * The length to pass to {@link #openBody} for a batch whose first command takes {@code firstLength}: at least that,
     * and at most {@code maxLength}.
     */
    default int batchLength(final int firstLength, final int maxLength)
    {
        return maxLength;
    }

    /** Whether this is one of many journals of a process. Its replica then allocates tables only as they fill. */
    default boolean isSmall()
    {
        return false;
    }

    /** The buffer into which the open body is written. It is valid until the next append. */
    MutableDirectBuffer bodyBuffer();

    /**
     * Appends the record of the open body, as {@link #appendAccept} does. The entry has all fields but the checksum,
     * which is computed and set here; its length says how much of the open body was written.
     */
    long closeBody(long chainFrom, long fence, Entry entry);

    /**
     * Appends an accepted entry with its body. {@code chainFrom} is the first slot of the stream it came in,
     * {@code fence} the last recovered slot of its ballot.
     */
    long appendAccept(long chainFrom, long fence, Entry entry);

    /** As {@link #appendAccept}, but without the body: the value of a slot was accepted again at a higher ballot. */
    long appendReAccept(long ballot, long chainFrom, long fence, long slot);

    /** Appends an entry that a peer knows to be decided, with the ballot at which the peer had accepted it. */
    long appendDecidedEntry(Entry entry);

    long appendPromise(long ballot);

    /** Appends a note for the next start: this member holds the decided entries of all slots through this one. */
    long appendDecidedMark(long decidedThrough);

    /**
     * Appends the state of the acceptor, so that the records before it can be removed one day. It is a decided mark,
     * too.
     */
    long appendState(AcceptorState state);

    /**
     * Whether the journal needs the state of the acceptor now, because it has none yet in its newest file. Stays true
     * until {@link #appendState} is called.
     */
    boolean isStateDue();

    /**
     * Whether only the room is left that is kept for promises and snapshots. Marks that only save time are left out
     * then.
     */
    default boolean isNearlyFull()
    {
        return false;
    }

    /** Appends that a snapshot now stands for all slots through one, whose entries have at most this ballot. */
    long appendSnapshot(long ballot, long slot);
}
