// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.util.concurrent.CompletableFuture;

import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.topics.Assignment;
import io.synod.topics.PartitionException;

/**
 * Where a sink reads an assigned partition. A consumer can neither pause a partition nor wait beyond its end. So the
 * cursor discards the records that the sink does not want, and moves to the end of the log to avoid reading a backlog.
 */
final class PartitionCursor
{
    private static final long PAUSED = Long.MAX_VALUE;
    private static final long ANY = -1;

    private final Assignment assignment;
    private final OrderedLog log;
    private long firstWanted = PAUSED;
    /** Null unless the end of the log is being looked up. */
    private CompletableFuture<Long> end;

    PartitionCursor(final Assignment assignment, final OrderedLog log)
    {
        this.assignment = assignment;
        this.log = log;
    }

    Assignment assignment()
    {
        return assignment;
    }

    void pause()
    {
        firstWanted = PAUSED;
    }

    void seek(final long sequence)
    {
        cancelLookup();
        firstWanted = sequence;
        assignment.seek(sequence);
    }

    void seek(final LogPosition position)
    {
        cancelLookup();
        firstWanted = ANY;
        assignment.seek(position);
    }

    /** Returns whether the sink wants this record. */
    boolean onRecord(final long sequence)
    {
        if (sequence >= firstWanted)
        {
            return true;
        }
        if (end == null)
        {
            end = log.endSequence();
        }
        else if (end.isDone())
        {
            final long target = Math.min(firstWanted, end.exceptionally(failure -> 0L).join());
            end = null;
            if (target > sequence + 1)
            {
                assignment.seek(target);
            }
        }
        return false;
    }

    /** Returns whether the failure concerns records that the sink wants. Otherwise the cursor moves past it. */
    boolean onFailure(final PartitionException failure)
    {
        if (failure.resumeSequence() > firstWanted)
        {
            return true;
        }
        assignment.seek(failure.resumeSequence());
        return false;
    }

    void cancelLookup()
    {
        if (end != null)
        {
            end.cancel(false);
            end = null;
        }
    }
}
