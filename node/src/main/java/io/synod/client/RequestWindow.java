// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The requests that are not acknowledged yet, with their bytes, oldest first. Its memory grows to what was needed at
 * once so far, because many clients have few and short requests.
 * <pre>
 *    firstRequestId                      nextRequestId
 *    v                                   v
 *    [ request | request | ... | request | free
 * </pre>
 * Each request has its length before it, so that adjacent requests can be sent as a batch without copying.
 */
final class RequestWindow
{
    /** Bytes before each request: its length. */
    static final int HEAD_LENGTH = Integer.BYTES;

    private static final int MIN_REQUESTS = 16;
    private static final int MIN_BYTES = 1 << 10;

    private final int maxRequests;
    private final int maxBytes;
    private int requestMask;
    private int byteMask;
    private long[] positions;
    private int[] lengths;
    private UnsafeBuffer bytes;
    private long firstRequestId = 1;
    private long nextRequestId = 1;
    private long headPosition;
    private long tailPosition;

    /**
     * An empty window.
     *
     * @param maxRequests number of requests, a power of two.
     */
    RequestWindow(final int maxRequests, final int maxBytes)
    {
        this.maxRequests = maxRequests;
        this.maxBytes = maxBytes;
        positions = new long[Math.min(maxRequests, MIN_REQUESTS)];
        lengths = new int[positions.length];
        requestMask = positions.length - 1;
        bytes = new UnsafeBuffer(ByteBuffer.allocateDirect(Math.min(maxBytes, MIN_BYTES)));
        byteMask = bytes.capacity() - 1;
    }

    /**
     * Adds a request.
     *
     * @return its id, or 0 if there is no room.
     */
    long add(final DirectBuffer buffer, final int offset, final int length)
    {
        if (nextRequestId - firstRequestId > requestMask && !growRequests())
        {
            return 0;
        }
        if (isEmpty())
        {
            // Begin at the start again: a long request might not fit between the present position and the end, and
            // never would.
            headPosition = 0;
            tailPosition = 0;
        }
        if (!hasRoom(length) && (byteMask + 1 == maxBytes || !grow(length)))
        {
            return 0;
        }
        final long position = nextPosition(length);
        final int i = (int)nextRequestId & requestMask;
        positions[i] = position;
        lengths[i] = length;
        final int index = (int)(position & byteMask);
        bytes.putInt(index, length, ByteOrder.LITTLE_ENDIAN);
        bytes.putBytes(index + HEAD_LENGTH, buffer, offset, length);
        tailPosition = position + HEAD_LENGTH + length;
        return nextRequestId++;
    }

    private boolean hasRoom(final int length)
    {
        return nextPosition(length) + HEAD_LENGTH + length - headPosition <= byteMask + 1L;
    }

    /** A request is stored in one piece: if it does not fit at the end of the ring, it begins at the start. */
    private long nextPosition(final int length)
    {
        final int rest = byteMask + 1 - (int)(tailPosition & byteMask);
        return HEAD_LENGTH + length <= rest ? tailPosition : tailPosition + rest;
    }

    private boolean growRequests()
    {
        if (positions.length == maxRequests)
        {
            return false;
        }
        final long[] morePositions = new long[2 * positions.length];
        final int[] moreLengths = new int[morePositions.length];
        for (long id = firstRequestId; id < nextRequestId; id++)
        {
            morePositions[(int)id & morePositions.length - 1] = positions[(int)id & requestMask];
            moreLengths[(int)id & moreLengths.length - 1] = lengths[(int)id & requestMask];
        }
        positions = morePositions;
        lengths = moreLengths;
        requestMask = positions.length - 1;
        return true;
    }

    /** Takes more memory, and moves the requests to its start, one behind the other. */
    private boolean grow(final int length)
    {
        long used = 0;
        for (long id = firstRequestId; id < nextRequestId; id++)
        {
            used += HEAD_LENGTH + length(id);
        }
        long capacity = 2L * (byteMask + 1);
        while (capacity < maxBytes && capacity < used + HEAD_LENGTH + length)
        {
            capacity *= 2;
        }
        final UnsafeBuffer more = new UnsafeBuffer(ByteBuffer.allocateDirect((int)capacity));
        int position = 0;
        for (long id = firstRequestId; id < nextRequestId; id++)
        {
            more.putBytes(position, bytes, offset(id) - HEAD_LENGTH, HEAD_LENGTH + length(id));
            positions[(int)id & requestMask] = position;
            position += HEAD_LENGTH + length(id);
        }
        bytes = more;
        byteMask = more.capacity() - 1;
        headPosition = 0;
        tailPosition = position;
        return hasRoom(length);
    }

    /** Removes the oldest request. */
    void removeFirst()
    {
        firstRequestId++;
        headPosition = isEmpty() ? tailPosition : positions[(int)firstRequestId & requestMask];
    }

    boolean isEmpty()
    {
        return firstRequestId == nextRequestId;
    }

    int size()
    {
        return (int)(nextRequestId - firstRequestId);
    }

    long firstRequestId()
    {
        return firstRequestId;
    }

    long nextRequestId()
    {
        return nextRequestId;
    }

    DirectBuffer buffer()
    {
        return bytes;
    }

    int offset(final long requestId)
    {
        return (int)(positions[(int)requestId & requestMask] & byteMask) + HEAD_LENGTH;
    }

    /**
     * Number of requests that can be sent together.
     *
     * @param requestId        id of the first one.
     * @param limit            id of a request, exclusive.
     * @param maxCommandLength limit of each in bytes; the first must be within it.
     * @param maxLength        limit of all together in bytes; a single request may be longer.
     * @return at least 1.
     */
    int batchSize(final long requestId, final long limit, final int maxCommandLength, final int maxLength)
    {
        final long from = positions[(int)requestId & requestMask];
        // A batch must be in one piece, so it cannot go on from the end of the ring to its start.
        final long end = Math.min(from + maxLength, (from | byteMask) + 1);
        long next = requestId + 1;
        while (next < limit && length(next) <= maxCommandLength && end(next) <= end)
        {
            next++;
        }
        return (int)(next - requestId);
    }

    /** Bytes of a batch, from the length field of its first request to the end of its last one. */
    int batchLength(final long requestId, final int size)
    {
        return (int)(end(requestId + size - 1) - positions[(int)requestId & requestMask]);
    }

    private long end(final long requestId)
    {
        return positions[(int)requestId & requestMask] + HEAD_LENGTH + length(requestId);
    }

    /** Whether the requests from this one on have so many bytes together. */
    boolean holds(final long requestId, final int length)
    {
        return tailPosition - positions[(int)requestId & requestMask] >= length;
    }

    int length(final long requestId)
    {
        return lengths[(int)requestId & requestMask];
    }
}
