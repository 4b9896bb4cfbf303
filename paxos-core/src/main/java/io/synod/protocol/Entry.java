// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

/**
 * The contents of one slot. A journal or a decoder fills this reusable object, which is valid only during the call that
 * it is passed to. The body is not copied; the entry points into the buffer that contains it.
 * <p>
 * {@code (slot, originBallot)} identifies a value, because a ballot has one proposer, which creates one value per slot.
 * {@code ballot} is the ballot of the latest accept, and increases when a later leader proposes the same value again.
 */
@Internal
public final class Entry
{
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private long slot;
    private long ballot;
    private long originBallot;
    private long firstSequence;
    private long timeNs;
    private int epoch;
    private int commandCount;
    private int checksum;
    private byte kind;
    private DirectBuffer buffer = EMPTY;
    private int offset;
    private int length;

    public long slot()
    {
        return slot;
    }

    public Entry slot(final long newSlot)
    {
        slot = newSlot;
        return this;
    }

    /** The ballot at which the value was last accepted, or is proposed now; at least {@link #originBallot()}. */
    public long ballot()
    {
        return ballot;
    }

    public Entry ballot(final long newBallot)
    {
        ballot = newBallot;
        return this;
    }

    /** The ballot whose leader created this value. */
    public long originBallot()
    {
        return originBallot;
    }

    public Entry originBallot(final long newOriginBallot)
    {
        originBallot = newOriginBallot;
        return this;
    }

    /**
     * The sequence (number in the log, from 1) of the entry's first command. If the entry has no commands, this is the
     * sequence of the log's next command.
     */
    public long firstSequence()
    {
        return firstSequence;
    }

    public Entry firstSequence(final long newFirstSequence)
    {
        firstSequence = newFirstSequence;
        return this;
    }

    /**
     * Replicated time in nanoseconds since 1970. It comes from the clock of the leader that created the value, but is
     * never earlier than the previous slot's time.
     */
    public long timeNs()
    {
        return timeNs;
    }

    public Entry timeNs(final long newTimeNs)
    {
        timeNs = newTimeNs;
        return this;
    }

    /** The number of the membership that applies to this slot. Epochs start at 1. */
    public int epoch()
    {
        return epoch;
    }

    public Entry epoch(final int newEpoch)
    {
        epoch = newEpoch;
        return this;
    }

    public int commandCount()
    {
        return commandCount;
    }

    public Entry commandCount(final int newCommandCount)
    {
        commandCount = newCommandCount;
        return this;
    }

    /** The CRC32C of the value: see {@link EntryChecksum}. */
    public int checksum()
    {
        return checksum;
    }

    public Entry checksum(final int newChecksum)
    {
        checksum = newChecksum;
        return this;
    }

    /** One of {@link EntryKind}. */
    public byte kind()
    {
        return kind;
    }

    public Entry kind(final byte newKind)
    {
        kind = newKind;
        return this;
    }

    public DirectBuffer buffer()
    {
        return buffer;
    }

    public int offset()
    {
        return offset;
    }

    public int length()
    {
        return length;
    }

    public Entry body(final DirectBuffer newBuffer, final int newOffset, final int newLength)
    {
        buffer = newBuffer;
        offset = newOffset;
        length = newLength;
        return this;
    }

    /**
     * Replaces the body with a heap copy, so that an entry read from a journal can be appended to the same journal. The
     * append may start a new segment and release the segment that contains the original body.
     */
    public Entry copyBody()
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        return body(copy, 0, length);
    }

    public Entry noBody()
    {
        return body(EMPTY, 0, 0);
    }

    public long nextSequence()
    {
        return firstSequence + commandCount;
    }

    @Override
    public String toString()
    {
        return "Entry{slot=" + slot + " ballot=" + Ballot.toString(ballot) + " origin=" +
            Ballot.toString(originBallot) + " kind=" + kind + " sequence=" + firstSequence + "+" + commandCount +
            " length=" + length + "}";
    }
}
