// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.lag;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.topics.format.GroupOffset;

/**
 * The end of a partition, for measuring lag.
 *
 * @param logId        the id of its log.
 * @param nextSequence the sequence of its next record.
 */
public record PartitionEnd(int logId, long nextSequence)
{
    /** Asks the partition's leader. The future fails with {@link TimeoutException} after the timeout. */
    public static CompletableFuture<PartitionEnd> of(final OrderedLog log, final Duration timeout)
    {
        return log.endSequence().orTimeout(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS)
            .thenApply(end -> new PartitionEnd(log.logId(), end));
    }

    /** Like {@link #of}, but the result is empty if the log is missing or has no leader. */
    public static CompletableFuture<Optional<PartitionEnd>> find(
        final NamedLogs logs, final String name, final Duration timeout)
    {
        return logs.logAsync(name).thenCompose(log -> of(log, timeout)).handle((end, ex) -> Optional.ofNullable(end));
    }

    /** The number of records from an offset on; empty if the offset belongs to another log or is beyond the end. */
    public OptionalLong lagOf(final GroupOffset offset)
    {
        final long lag = nextSequence - Math.max(1, offset.sequence());
        return offset.isForeignTo(logId) || lag < 0 ? OptionalLong.empty() : OptionalLong.of(lag);
    }
}
