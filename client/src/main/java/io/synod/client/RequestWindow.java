// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.TreeMap;

import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.OrderedLog;
import io.synod.protocol.CommandList;

/**
 * A client's unacknowledged requests and their bytes, oldest first. Memory grows on demand, because many clients have
 * only a few short requests.
 *
 * <pre>
 *    firstRequestId                      nextRequestId
 *    v                                   v
 *    [ request | request | ... | request | free
 * </pre>
 * Each request is preceded by its length, so that adjacent requests can be sent as a batch without copying.
 */
final class RequestWindow
{
    /** Bytes before each request: its length. */
    static final int HEAD_LENGTH = CommandList.HEAD_LENGTH;

    /** More commands than the Kafka gateway accepts in a batch. */
    private static final int MAX_LONG_REQUESTS = 1 << 18;
    private static final int MIN_REQUESTS = 16;
    private static final int MIN_BYTES = 1 << 10;
    /** Buffers up to these sizes survive {@link #trim}, because the next requests would allocate them again. */
    private static final int KEPT_REQUESTS = 256;
    private static final int KEPT_BYTES = 16 << 10;

    private final int maxBytes;
    /** The size of each atomic append, by the id of its first request. */
    private final TreeMap<Long, Integer> atomicSizes = new TreeMap<>();
    private int maxRequests;
    private boolean hasLongAppends;
    private int requestMask;
    private int byteMask;
    private long[] positions;
    private int[] lengths;
    private boolean[] areTagged;
    private boolean isAddingTagged;
    private UnsafeBuffer bytes;
    private long firstRequestId = 1;
    private long nextRequestId = 1;
    private long headPosition;
    private long tailPosition;

    /** Both limits are powers of two. */
    RequestWindow(final int maxRequests, final int maxBytes)
    {
        this.maxRequests = maxRequests;
        this.maxBytes = maxBytes;
        resizeRequests(Math.min(maxRequests, MIN_REQUESTS));
        bytes = new UnsafeBuffer(ByteBuffer.allocateDirect(Math.min(maxBytes, MIN_BYTES)));
        byteMask = bytes.capacity() - 1;
    }

    /** Leaves it to the leader to limit atomic appends. */
    void allowLongAppends()
    {
        hasLongAppends = true;
        maxRequests = Math.max(maxRequests, MAX_LONG_REQUESTS);
    }

    /** Whether an empty window could take this {@link CommandList}. */
    boolean canHold(final int listLength, final int count)
    {
        return count < maxRequests && listLength <= maxBytes;
    }

    /** Sets whether the requests that are added from now on are {@link io.synod.protocol.TaggedCommand}s. */
    void tagNext(final boolean isTagged)
    {
        isAddingTagged = isTagged;
    }

    boolean isTagged(final long requestId)
    {
        return areTagged[(int)requestId & requestMask];
    }

    /** Adds a request. Returns its id, or 0 if the window is full. */
    long add(final DirectBuffer buffer, final int offset, final int length)
    {
        if (nextRequestId - firstRequestId > requestMask && !growRequests())
        {
            return 0;
        }
        if (isEmpty())
        {
            // Restart at position 0. Otherwise a long request might never fit, on either side of the current position.
            headPosition = 0;
            tailPosition = 0;
        }
        if (!fits(length) && (byteMask + 1 == maxBytes || !grow(length)))
        {
            return 0;
        }
        final long position = nextPosition(length);
        final int i = (int)nextRequestId & requestMask;
        positions[i] = position;
        lengths[i] = length;
        areTagged[i] = isAddingTagged;
        final int index = (int)(position & byteMask);
        bytes.putInt(index, length, ByteOrder.LITTLE_ENDIAN);
        bytes.putBytes(index + HEAD_LENGTH, buffer, offset, length);
        tailPosition = position + HEAD_LENGTH + length;
        return nextRequestId++;
    }

    /**
     * Adds the commands of a {@link CommandList} as one atomic append, stored in one piece. Returns the first command's
     * id, or 0 if not all fit.
     */
    long addAll(final DirectBuffer list, final int offset, final int length, final int count)
    {
        while (size() + count > positions.length)
        {
            if (!growRequests())
            {
                return 0;
            }
        }
        // Add the whole list as one request to claim the space, and then split it.
        final long firstId = add(list, offset + HEAD_LENGTH, length - HEAD_LENGTH);
        if (firstId == 0)
        {
            return 0;
        }
        long position = positions[(int)firstId & requestMask];
        bytes.putInt((int)(position & byteMask), CommandList.lengthAt(list, offset), ByteOrder.LITTLE_ENDIAN);
        for (nextRequestId = firstId; nextRequestId < firstId + count; nextRequestId++)
        {
            final int i = (int)nextRequestId & requestMask;
            areTagged[i] = isAddingTagged;
            positions[i] = position;
            lengths[i] = CommandList.lengthAt(bytes, (int)(position & byteMask));
            position += HEAD_LENGTH + lengths[i];
        }
        atomicSizes.put(firstId, count);
        return firstId;
    }

    /** The number of requests in the atomic append that starts with this one; 1 if it starts none. */
    int atomicSize(final long requestId)
    {
        return atomicSizes.isEmpty() ? 1 : atomicSizes.getOrDefault(requestId, 1);
    }

    /** The first id at or after {@code requestId} that starts an atomic append, or {@link Long#MAX_VALUE}. */
    long nextAtomic(final long requestId)
    {
        final Long firstId = atomicSizes.isEmpty() ? null : atomicSizes.ceilingKey(requestId);
        return firstId == null ? Long.MAX_VALUE : firstId;
    }

    /** The length that the leader compares with its command limit. An atomic append counts as one command. */
    long weight(final long requestId)
    {
        final int size = atomicSize(requestId);
        return size == 1 ? length(requestId) : weight(batchLength(requestId, size), size);
    }

    long weight(final int listLength, final int count)
    {
        return hasLongAppends ? 0 : listLength + (long)count * (OrderedLog.ATOMIC_COMMAND_OVERHEAD - HEAD_LENGTH);
    }

    private boolean fits(final int length)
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
        resizeRequests(2 * positions.length);
        return true;
    }

    private void resizeRequests(final int capacity)
    {
        final long[] morePositions = new long[capacity];
        final int[] moreLengths = new int[morePositions.length];
        final boolean[] moreTagged = new boolean[morePositions.length];
        for (long id = firstRequestId; id < nextRequestId; id++)
        {
            morePositions[(int)id & morePositions.length - 1] = positions[(int)id & requestMask];
            moreLengths[(int)id & moreLengths.length - 1] = lengths[(int)id & requestMask];
            moreTagged[(int)id & moreTagged.length - 1] = isTagged(id);
        }
        positions = morePositions;
        lengths = moreLengths;
        areTagged = moreTagged;
        requestMask = positions.length - 1;
    }

    /** Allocates a larger ring, and packs the requests at its start. */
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
        replaceBuffer(more);
        headPosition = 0;
        tailPosition = position;
        return fits(length);
    }

    /** Replaces large buffers with the smallest ones, if there is no request. */
    void trim()
    {
        if (isEmpty() && positions.length > KEPT_REQUESTS)
        {
            resizeRequests(MIN_REQUESTS);
        }
        if (isEmpty() && bytes.capacity() > KEPT_BYTES)
        {
            replaceBuffer(new UnsafeBuffer(ByteBuffer.allocateDirect(MIN_BYTES)));
        }
    }

    /** Frees the old buffer at once. The garbage collector could not, because checksums cache views of it. */
    private void replaceBuffer(final UnsafeBuffer next)
    {
        BufferUtil.free(bytes);
        bytes = next;
        byteMask = next.capacity() - 1;
    }

    /** Removes the oldest request. If it starts an atomic append, the caller must remove the rest of it too. */
    void removeFirst()
    {
        if (!atomicSizes.isEmpty())
        {
            atomicSizes.remove(firstRequestId);
        }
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
     * The number of requests that can be sent as one batch.
     *
     * @param requestId        the id of the first request.
     * @param limit the first request id that the batch must not include.
     * @param maxCommandLength the limit for each request in bytes; the first must be within it.
     * @param maxLength        the limit for the batch in bytes; a single request may be longer.
     * @return at least 1.
     */
    int batchSize(final long requestId, final long limit, final int maxCommandLength, final int maxLength)
    {
        final long from = positions[(int)requestId & requestMask];
        // A batch must be contiguous, so it cannot wrap around the end of the ring.
        final long end = Math.min(from + maxLength, (from | byteMask) + 1);
        long next = requestId + 1;
        while (next < limit && length(next) <= maxCommandLength && end(next) <= end &&
            isTagged(next) == isTagged(requestId))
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

    /** Whether the requests from this one on total at least this many bytes. */
    boolean hasBytes(final long requestId, final int length)
    {
        return tailPosition - positions[(int)requestId & requestMask] >= length;
    }

    int length(final long requestId)
    {
        return lengths[(int)requestId & requestMask];
    }
}
