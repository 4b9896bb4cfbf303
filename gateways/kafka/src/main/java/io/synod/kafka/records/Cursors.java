// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.apache.kafka.common.protocol.Errors;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.spi.LocalJournal;

/**
 * A pool that keeps each {@link Cursor} open between fetches, so that a consumer's next fetch need not find its
 * position again. Not thread-safe.
 */
final class Cursors implements AutoCloseable
{
    /** How long an unused cursor is kept. This is longer than a consumer usually takes to process one response. */
    static final long IDLE_NS = TimeUnit.SECONDS.toNanos(15);
    /** The same for a cursor with a large record or a page, while the memory for those is used up. */
    private static final long LARGE_IDLE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_OPEN = 8192;

    /** Consumers of a compacted partition share a cursor only if they have equivalent tokens. */
    private record Position(OrderedLog log, long offset, boolean isReadCommitted, long cleanThrough)
    {
        Position
        {
            cleanThrough = cleanThrough > offset ? cleanThrough : 0;
        }
    }

    private final Map<Position, Deque<Cursor>> byPosition = new HashMap<>();
    /** The least recently used first. */
    private final Map<Cursor, Position> idle = new LinkedHashMap<>();
    /** The budget for the large records and compacted pages that cursors have loaded, or are loading. */
    private final MemoryBudget largeMemory = new MemoryBudget();
    private final Function<LogInfo, Optional<LocalJournal>> journals;
    private final Function<LogInfo, LogOptions> options;
    private int openCount;

    /** {@code journals} finds the journal of this member's replica of a log, and {@code options} its current ones. */
    Cursors(final Function<LogInfo, Optional<LocalJournal>> journals, final Function<LogInfo, LogOptions> options)
    {
        this.options = options;
        this.journals = journals;
    }

    /** Returns a cursor at the offset, which the caller must give back or discard. */
    Cursor take(final Partition partition, final long offset, final boolean isReadCommitted, final long cleanThrough)
    {
        final Deque<Cursor> found =
            byPosition.get(new Position(partition.log(), offset, isReadCommitted, cleanThrough));
        if (found != null)
        {
            return remove(found.peek());
        }
        if (openCount >= MAX_OPEN)
        {
            if (idle.isEmpty())
            {
                throw Errors.KAFKA_STORAGE_ERROR.exception("consumers are fetching " + MAX_OPEN + " partitions");
            }
            discard(remove(oldest()));
        }
        final Cursor cursor = new Cursor(partition, offset, isReadCommitted, cleanThrough,
            new Cursor.Sources(journals.apply(partition.info()), largeMemory, () -> options.apply(partition.info())));
        openCount++;
        return cursor;
    }

    void giveBack(final Cursor cursor, final long nowNs)
    {
        final Position position = new Position(
            cursor.partition().log(), cursor.nextOffset(), cursor.isReadCommitted(), cursor.cleanThrough());
        cursor.usedNs(nowNs);
        idle.put(cursor, position);
        byPosition.computeIfAbsent(position, unused -> new ArrayDeque<>(1)).push(cursor);
    }

    void discard(final Cursor cursor)
    {
        openCount--;
        cursor.close();
    }

    /** Closes the cursors that no fetch has used for {@link #IDLE_NS}, and returns the time until the next is due. */
    long expire(final long nowNs)
    {
        while (!idle.isEmpty() && nowNs - oldest().usedNs() >= IDLE_NS)
        {
            discard(remove(oldest()));
        }
        if (!largeMemory.isAvailable())
        {
            idle.keySet().stream().filter(each -> each.holdsMemory() && nowNs - each.usedNs() >= LARGE_IDLE_NS)
                .toList().forEach(each -> discard(remove(each)));
        }
        return idle.isEmpty() ? IDLE_NS : IDLE_NS - (nowNs - oldest().usedNs());
    }

    private Cursor oldest()
    {
        return idle.keySet().iterator().next();
    }

    private Cursor remove(final Cursor cursor)
    {
        final Position position = idle.remove(cursor);
        final Deque<Cursor> same = byPosition.get(position);
        same.remove(cursor);
        if (same.isEmpty())
        {
            byPosition.remove(position);
        }
        return cursor;
    }

    @Override
    public void close()
    {
        while (!idle.isEmpty())
        {
            discard(remove(oldest()));
        }
    }
}
