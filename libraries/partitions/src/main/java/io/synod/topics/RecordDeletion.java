// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.concurrent.CompletableFuture;

import io.synod.LogInfo;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.PartitionMarks;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.oldformats.UnmarkedLargeRecords;

/** Deletes the oldest records of a partition, by storing the last deleted sequence in its options. */
record RecordDeletion(TopicAssembly assembly, int partition)
{
    /** See {@link Topics#deleteBefore}. */
    CompletableFuture<Long> before(final long sequence)
    {
        final String name = assembly.names().partition(partition);
        return assembly.logs().find(name).thenCompose(found ->
        {
            final LogInfo log = found.filter(each -> TopicLogs.partitionsOf(each) > partition).orElseThrow(() ->
                new SynodException(Reason.NO_SUCH_LOG, "there is no partition '" + name + "': see 'synod topic list'"));
            if (Compaction.isOn(log.options()))
            {
                throw new SynodException(Reason.REJECTED, "the records of '" + name + "' cannot be deleted by their " +
                    "sequence, because the topic is compacted: send tombstones, or set a retention");
            }
            if (log.options().machine().isPresent())
            {
                throw new SynodException(Reason.REJECTED, "the records of '" + name + "' cannot be deleted, because " +
                    "it has a state machine, as the target of an atomic appender does: set a retention instead");
            }
            return assembly.logs().logAsync(name).thenCompose(open -> findFirstKept(open, name, sequence))
                .thenCompose(first -> store(log, first - 1));
        });
    }

    /** Reads the options after the end, because a gateway marks a partition before it appends a fragment. */
    private CompletableFuture<Long> findFirstKept(final OrderedLog log, final String name, final long sequence)
    {
        return log.endSequence().thenCompose(end -> assembly.logs().find(name).thenCompose(current -> TrimPoint.find(
            log, checked(name, sequence, end), end, current.filter(RecordDeletion::mayHaveLargeRecords).isPresent())));
    }

    private static boolean mayHaveLargeRecords(final LogInfo log)
    {
        return PartitionMarks.of(log).hasLargeRecords() || UnmarkedLargeRecords.areLikely(log.options());
    }

    private static long checked(final String name, final long sequence, final long end)
    {
        if (sequence > end && sequence != Long.MAX_VALUE)
        {
            throw new SynodException(Reason.INVALID_POSITION, "nothing was deleted, because the sequence " + sequence +
                " is beyond the end of '" + name + "': use at most " + end);
        }
        return Math.min(sequence, end);
    }

    private CompletableFuture<Long> store(final LogInfo log, final long lastSequence)
    {
        return new TopicSettings(assembly).alter(log, options ->
        {
            final PartitionMarks marks = new PartitionMarks(log.name(), options);
            return lastSequence > marks.deletedThrough(log.id()) ?
                marks.withDeletedThrough(log.id(), lastSequence) : options;
        }).thenCompose(altered -> altered.id() == log.id() ?
            CompletableFuture.completedFuture(PartitionMarks.of(altered).deletedThrough(log.id()) + 1) :
            CompletableFuture.failedFuture(assembly.droppedMeanwhile()));
    }
}
