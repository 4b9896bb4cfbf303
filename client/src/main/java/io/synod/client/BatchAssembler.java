// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import io.synod.protocol.BatchDescriptor;
import io.synod.transport.client.CommandsInbox.CommandsPart;

import static io.synod.protocol.BatchDescriptor.HEADER_LENGTH;

/**
 * Splits a batch that arrives in parts into runs of whole commands, so that a command need not wait for the rest of its
 * entry. Only a command that spans several parts is copied.
 *
 * <pre>
 *    0                      takenLength        takenLength + carriedLength
 *    v                      v                  v
 *    | command | command    | a long command ...
 *    |  part  |      part      |      part     |
 * </pre>
 */
final class BatchAssembler
{
    @FunctionalInterface
    interface RunHandler
    {
        /**
         * Takes the commands in {@code [firstSequence, sequenceLimit)}. Returns false if some must be passed again.
         * {@code timeNs} is the time of the command before the limit.
         */
        boolean onRun(DirectBuffer buffer, int offset, int length, long firstSequence, long sequenceLimit, long timeNs);
    }

    private final RunHandler handler;
    /** Null until a command spans parts, and after {@link #trim}. */
    private ExpandableArrayBuffer carried;
    private int carriedLength;
    private int takenLength;
    /** The sequence of the header at {@link #takenLength}. */
    private long takenSequence;

    // These identify the batch. The limit is 0 if there is none.
    private int source;
    private long firstSequence;
    private long sequenceLimit;
    private int totalLength;

    BatchAssembler(final RunHandler handler)
    {
        this.handler = handler;
    }

    /** Whether a part belongs to the current batch, and no bytes before it are missing. */
    boolean continuesWith(final int partSource, final CommandsPart part)
    {
        return partSource == source && part.firstSequence() == firstSequence && part.totalLength() == totalLength &&
            part.partOffset() <= takenLength + carriedLength;
    }

    /** Whether the current batch has commands from this sequence on. */
    boolean isNeededFor(final long sequence)
    {
        return sequence < sequenceLimit;
    }

    /** Replaces the current batch. Batches of different sources may have other bytes for the same sequences. */
    void begin(final int partSource, final CommandsPart part)
    {
        source = partSource;
        firstSequence = part.firstSequence();
        sequenceLimit = firstSequence + part.commandCount();
        totalLength = part.totalLength();
        takenSequence = firstSequence;
        takenLength = 0;
        carriedLength = 0;
    }

    /**
     * Hands on the commands that a part completes, for which {@link #continuesWith} must hold. Returns false if the
     * part must be added again.
     */
    boolean add(final CommandsPart part)
    {
        final int end = part.partOffset() + part.length();
        if (carriedLength > 0)
        {
            carry(part, HEADER_LENGTH);
            if (carriedLength >= HEADER_LENGTH)
            {
                carry(part, BatchDescriptor.storedLength(carried, 0));
            }
            if (!handRun(carried, 0, carriedLength, part.timeNs()))
            {
                return false;
            }
        }
        if (carriedLength == 0 && takenLength < end)
        {
            if (!handRun(part.buffer(), offsetIn(part, takenLength), end - takenLength, part.timeNs()))
            {
                return false;
            }
            carry(part, Integer.MAX_VALUE);
        }
        return true;
    }

    /** Copies bytes of the next command, until that many are carried or the part ends. */
    private void carry(final CommandsPart part, final int wantedLength)
    {
        final int from = takenLength + carriedLength;
        final int length = Math.min(wantedLength - carriedLength, part.partOffset() + part.length() - from);
        if (length > 0)
        {
            carried = carried == null ? new ExpandableArrayBuffer() : carried;
            carried.putBytes(carriedLength, part.buffer(), offsetIn(part, from), length);
            carriedLength += length;
        }
    }

    private static int offsetIn(final CommandsPart part, final int batchOffset)
    {
        return part.offset() + batchOffset - part.partOffset();
    }

    /** Hands on the whole commands at the start of some bytes, which begin at {@link #takenLength}. */
    private boolean handRun(final DirectBuffer buffer, final int offset, final int length, final long timeNs)
    {
        int runLength = 0;
        long next = takenSequence;
        long runLimit = next;
        while (isWhole(buffer, offset + runLength, length - runLength))
        {
            final int at = offset + runLength;
            final boolean isSkip = BatchDescriptor.isSkip(buffer, at);
            next += isSkip ? BatchDescriptor.requestId(buffer, at) : BatchDescriptor.commandsAt(buffer, at);
            runLength += BatchDescriptor.storedLength(buffer, at);
            // A skip before a command may end in an earlier entry, whose time is unknown.
            runLimit = isSkip && next < sequenceLimit ? runLimit : next;
        }
        if (runLimit > takenSequence && !handler.onRun(buffer, offset, runLength, takenSequence, runLimit, timeNs))
        {
            return false;
        }
        takenLength += runLength;
        takenSequence = next;
        carriedLength = runLength > 0 ? 0 : carriedLength;
        return true;
    }

    /** A malformed command is never whole, so the subscription finds a gap at the next batch. */
    private static boolean isWhole(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= HEADER_LENGTH && BatchDescriptor.storedLength(buffer, offset) >= HEADER_LENGTH &&
            BatchDescriptor.storedLength(buffer, offset) <= length;
    }

    /** Forgets the batch, and frees its memory. */
    void trim()
    {
        carried = null;
        carriedLength = 0;
        takenLength = 0;
        firstSequence = 0;
        sequenceLimit = 0;
    }
}
