// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.LogProducer;
import io.synod.failure.Reason;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.topics.format.StoredBatch;

/**
 * Appends the batches of one {@link BatchWriter} that exceed an ordinary atomic append. Such a batch goes into one
 * entry, or is rejected. It may take several only in a transaction, which is atomic anyway, or if a gateway of release
 * 1.1.0 has stored its first records. The writer must have no other append in flight meanwhile.
 * <p>
 * All futures here have the first sequence of their records, or {@link LogProducer#UNKNOWN_SEQUENCE} if that is
 * forgotten or the records are not contiguous.
 */
final class LongBatches
{
    static final long ANY_LENGTH = Long.MAX_VALUE;

    /** In an entry, each command has a header, and is padded to whole words. */
    private static final int HEADER_LENGTH = 24;
    /** Stands for a record that the log has. A log producer compares only the numbers of duplicates. */
    private static final List<byte[]> DUPLICATE = List.of(new byte[0]);

    private final BiFunction<Long, List<byte[]>, CompletableFuture<Long>> log;
    /** The shortest entry that was too long. A rejection costs a session, so no longer one is tried. */
    private volatile long rejectedLength = Long.MAX_VALUE;

    /** {@code log} appends like {@link LogProducer#appendAllAsync}. */
    LongBatches(final BiFunction<Long, List<byte[]>, CompletableFuture<Long>> log)
    {
        this.log = log;
    }

    /** Whether to reject a batch. The error means that none of it is stored, so a batch that has begun is finished. */
    static boolean isTooLong(final Batch batch, final long firstNumber, final long nextNumber, final long maxLength)
    {
        return batch.isSplit() && firstNumber == nextNumber && packedLengthOf(batch.entries()) > maxLength;
    }

    /** The bytes that commands take in an entry. */
    static long lengthOf(final List<List<byte[]>> groups)
    {
        return groups.stream().flatMap(List::stream)
            .mapToLong(each -> BitUtil.align(HEADER_LENGTH + each.length, Long.BYTES)).sum();
    }

    /** As {@link #lengthOf}, if the leader packs the placeholders. Then their length in the request counts. */
    static long packedLengthOf(final List<List<byte[]>> groups)
    {
        final long placeholders = groups.stream().flatMap(List::stream).filter(each -> each.length == 0).count();
        return lengthOf(groups) - placeholders * (HEADER_LENGTH - Integer.BYTES);
    }

    /**
     * Appends the records that the log lacks, which has the numbers below {@code nextNumber}. Fails with {@code
     * TOO_LONG} if the leader rejects a batch that may not be divided.
     */
    CompletableFuture<Long> append(
        final Batch batch, final long firstNumber, final long nextNumber, final boolean isTransactional)
    {
        final int stored = (int)Math.min(batch.count(), nextNumber - firstNumber);
        if (stored == 0)
        {
            return isTransactional ?
                appendGroups(firstNumber, batch.entries()) : log.apply(firstNumber, commandsOf(batch.entries()));
        }
        final CompletableFuture<Long> earlier = log.apply(firstNumber, DUPLICATE)
            .thenCompose(first -> joined(first, stored - 1, log.apply(firstNumber + stored - 1, DUPLICATE)));
        return stored == batch.count() ? earlier :
            earlier.thenCompose(first -> joined(first, stored, appendGroups(nextNumber, groupsAfter(batch, stored))));
    }

    private CompletableFuture<Long> appendGroups(final long number, final List<List<byte[]>> groups)
    {
        if (groups.size() == 1)
        {
            return log.apply(number, groups.get(0));
        }
        final long length = lengthOf(groups);
        if (length >= rejectedLength)
        {
            return appendHalves(number, groups);
        }
        return log.apply(number, commandsOf(groups)).exceptionallyCompose(failure ->
        {
            if (KafkaErrors.reasonOf(failure) != Reason.TOO_LONG)
            {
                return CompletableFuture.failedFuture(failure);
            }
            rejectedLength = length;
            return appendHalves(number, groups);
        });
    }

    private static List<byte[]> commandsOf(final List<List<byte[]>> groups)
    {
        return groups.stream().flatMap(List::stream).toList();
    }

    private CompletableFuture<Long> appendHalves(final long number, final List<List<byte[]>> groups)
    {
        final List<List<byte[]>> head = groups.subList(0, groups.size() / 2);
        final List<List<byte[]>> tail = groups.subList(head.size(), groups.size());
        final int count = head.stream().mapToInt(List::size).sum();
        return appendGroups(number, head)
            .thenCompose(first -> joined(first, count, appendGroups(number + count, tail)));
    }

    /** Joins {@code count} records from the sequence {@code first} with the records that should follow them. */
    private static CompletableFuture<Long> joined(final long first, final int count, final CompletableFuture<Long> rest)
    {
        return rest.thenApply(next -> next == first + count ? first : LogProducer.UNKNOWN_SEQUENCE);
    }

    /** The groups without the first records. What is left of a group becomes single records. */
    private static List<List<byte[]>> groupsAfter(final Batch batch, final int stored)
    {
        final List<List<byte[]>> rest = new ArrayList<>();
        int missing = -stored;
        for (final List<byte[]> group : batch.entries())
        {
            missing += group.size();
            if (missing >= group.size())
            {
                rest.add(group);
            }
            else if (missing > 0)
            {
                lastRecordsOf(group, missing).forEach(record -> rest.add(List.of(record)));
            }
        }
        return rest;
    }

    private static List<byte[]> lastRecordsOf(final List<byte[]> group, final int count)
    {
        final byte[] last = group.get(group.size() - 1);
        return StoredBatch.isPayload(new UnsafeBuffer(last), 0, last.length) ?
            StoredBatch.singleCommands(last, count) : group.subList(group.size() - count, group.size());
    }
}
