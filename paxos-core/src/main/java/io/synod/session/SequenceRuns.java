// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.util.Arrays;

/**
 * The sequences of a session's latest requests, run-length encoded in a ring of cells. A run is a range of requests
 * with consecutive sequences. It takes one cell for its first sequence and, if it has more than one request, a second
 * cell for its negated length.
 *
 * <pre>
 *    cells        17 | -3 | 25 | 40 | -500
 *    sequences    17, 18, 19,  25,  40 to 539
 * </pre>
 * No request takes more than one cell, so a full ring holds at least as many requests as it has cells.
 */
final class SequenceRuns
{
    private final int maxCells;
    private long[] cells;
    /** The positions of the oldest cell and behind the newest one. They never wrap. */
    private long head;
    private long tail;
    private long firstRequestId = 1;
    private long nextRequestId = 1;
    /** The position and first request of the run that was found last. Most searches are for it or the next one. */
    private long found;
    private long foundRequestId = 1;

    /** Both numbers are powers of two. The ring grows from the first to the second as it fills. */
    SequenceRuns(final int firstCells, final int maxCells)
    {
        // The newest run must fit.
        this.maxCells = Math.max(2, maxCells);
        cells = new long[Math.max(2, firstCells)];
    }

    SequenceRuns(final SequenceRuns other)
    {
        maxCells = other.maxCells;
        cells = other.cells.clone();
        head = other.head;
        tail = other.tail;
        firstRequestId = other.firstRequestId;
        nextRequestId = other.nextRequestId;
        found = head;
        foundRequestId = firstRequestId;
    }

    /** The oldest request whose sequence is known, or the next request if there is none. */
    long firstRequestId()
    {
        return firstRequestId;
    }

    long lastRequestId()
    {
        return nextRequestId - 1;
    }

    int cellCount()
    {
        return (int)(tail - head);
    }

    /** The cell with this index, counted from the oldest. */
    long cell(final int index)
    {
        return at(head + index);
    }

    /** Forgets all sequences, and continues with this request. */
    void restartAt(final long requestId)
    {
        head = 0;
        tail = 0;
        found = 0;
        firstRequestId = requestId;
        nextRequestId = requestId;
        foundRequestId = requestId;
    }

    /** Adds the next requests, which have consecutive sequences. */
    void add(final long sequence, final long count)
    {
        final long newest = tail == head ? head : runBefore(tail);
        final long newestLength = tail == head ? 0 : lengthAt(newest);
        if (newestLength == 0 || at(newest) + newestLength != sequence)
        {
            push(sequence);
            if (count > 1)
            {
                push(-count);
            }
        }
        else if (newestLength == 1)
        {
            push(-(1 + count));
        }
        else
        {
            put(tail - 1, -(newestLength + count));
        }
        nextRequestId += count;
    }

    /** Returns the sequence of a request that was added, or 0 if it is forgotten. */
    long sequenceOf(final long requestId)
    {
        if (requestId < firstRequestId)
        {
            return 0;
        }
        find(requestId);
        return at(found) + requestId - foundRequestId;
    }

    /** The number of requests from a known one to the end of its run. */
    long restOfRun(final long requestId)
    {
        find(requestId);
        return foundRequestId + lengthAt(found) - requestId;
    }

    /** Whether the requests from {@code requestId} on are still known after {@code count} more, in whatever runs. */
    boolean retains(final long requestId, final int count)
    {
        if (requestId >= nextRequestId)
        {
            return count <= maxCells;
        }
        if (requestId < firstRequestId)
        {
            return false;
        }
        find(requestId);
        return tail - found + count <= maxCells;
    }

    private void find(final long requestId)
    {
        if (found < head)
        {
            found = head;
            foundRequestId = firstRequestId;
        }
        while (requestId < foundRequestId)
        {
            found = runBefore(found);
            foundRequestId -= lengthAt(found);
        }
        for (long length = lengthAt(found); requestId >= foundRequestId + length; length = lengthAt(found))
        {
            found += length == 1 ? 1 : 2;
            foundRequestId += length;
        }
    }

    private void push(final long cell)
    {
        if (cellCount() == cells.length)
        {
            freeCell();
        }
        put(tail++, cell);
    }

    private void freeCell()
    {
        if (cells.length < maxCells)
        {
            // The ring has not wrapped yet, so its cells keep their indexes.
            cells = Arrays.copyOf(cells, Math.min(maxCells, 4 * cells.length));
            return;
        }
        final long length = lengthAt(head);
        if (length > 1)
        {
            // The run shrinks to its last request, which takes one cell.
            put(head + 1, at(head) + length - 1);
        }
        firstRequestId += Math.max(1, length - 1);
        head++;
    }

    private long runBefore(final long position)
    {
        return at(position - 1) < 0 ? position - 2 : position - 1;
    }

    private long lengthAt(final long run)
    {
        return run + 1 < tail && at(run + 1) < 0 ? -at(run + 1) : 1;
    }

    private long at(final long position)
    {
        return cells[(int)position & cells.length - 1];
    }

    private void put(final long position, final long cell)
    {
        cells[(int)position & cells.length - 1] = cell;
    }
}
