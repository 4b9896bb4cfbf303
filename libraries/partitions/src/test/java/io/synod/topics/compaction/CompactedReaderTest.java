// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

import org.junit.jupiter.api.Test;

import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.testkit.PartialLog;
import io.synod.topics.compaction.CompactedPage.Part;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The reader against scripted responses, which may come from different replicas. */
class CompactedReaderTest
{
    @SuppressWarnings("ArrayRecordComponent")
    private record Query(byte[] bytes, Consistency consistency, CompletableFuture<byte[]> response)
    {
    }

    private final Queue<Query> queries = new ArrayDeque<>();
    private final List<String> delivered = new ArrayList<>();
    private boolean hasMemory = true;
    private boolean isKafka = true;
    private long nowNs;

    private final OrderedLog log = new PartialLog()
    {
        @Override
        public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
        {
            final CompletableFuture<byte[]> response = new CompletableFuture<>();
            queries.add(new Query(query, consistency, response));
            return response;
        }

        @Override
        public Subscription subscribe(final long fromSequence, final CommandHandler handler)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close()
        {
        }
    };

    private CompactedReader open(final long from, final long token)
    {
        final CompactedReader reader = new CompactedReader(log,
            new CompactedReader.Settings(1000, () -> true, () -> hasMemory, () -> nowNs, isKafka), from, 100, token,
            (sequence, timeNs, session, buffer, offset, length) ->
            delivered.add(sequence + ":" + buffer.getStringWithoutLengthUtf8(offset, length)));
        reader.poll(1);
        return reader;
    }

    private static Part part(final long sequence, final int length, final int fromByte, final String text)
    {
        return new Part(sequence, 1, length, fromByte, text.getBytes(StandardCharsets.UTF_8));
    }

    /** A page with one record, which is the last before {@code next}. */
    private static CompactedPage page(final long next, final long cleanedThrough, final long horizon)
    {
        return new CompactedPage(List.of(part(next - 1, 1, 0, "x")), next, 0, cleanedThrough, horizon, 1, 200, false);
    }

    private static CompactedPage page(final Part part, final long next, final int nextByte)
    {
        return new CompactedPage(List.of(part), next, nextByte, 0, 0, 1, 200, false);
    }

    private void respond(final CompactedReader reader, final CompactedPage page)
    {
        queries.remove().response.complete(page.encode());
        reader.poll(10);
    }

    private void fail(final CompactedReader reader, final RuntimeException cause)
    {
        queries.remove().response.completeExceptionally(cause);
        reader.poll(10);
        assertTrue(queries.isEmpty() && reader.beginWait(0) > 0, "it backs off");
        nowNs += reader.beginWait(0);
        reader.poll(10);
    }

    @Test
    void theLeastCleanedReplicaDecidesWhichTombstonesMayDisappear()
    {
        final CompactedReader reader = open(1, Scan.NEW);
        respond(reader, page(10, 80, 80));
        respond(reader, page(20, 50, 0));
        respond(reader, page(30, 80, 50));

        assertThrows(TombstonesRemovedException.class, () -> respond(reader, page(40, 80, 51)));
        assertThrows(TombstonesRemovedException.class, () -> reader.poll(1));
        assertEquals(List.of("9:x", "19:x", "29:x"), delivered);
        assertEquals(30, reader.nextSequence());
    }

    @Test
    void retentionIsReportedUnlessTheReaderStartsAtTheOldestRecord()
    {
        final CompactedPage page = new CompactedPage(List.of(part(12, 1, 0, "x")), 100, 0, 90, 90, 10, 200, false);
        final CompactedReader behind = open(9, 0);
        respond(behind, page);
        assertEquals(10, assertThrows(LogTruncatedException.class, () -> respond(behind, page)).firstSequence());

        respond(open(CompactedReader.BEGINNING, Scan.NEW), page);
        respond(open(10, 0), page);
        assertEquals(List.of("12:x", "12:x"), delivered);
    }

    @Test
    void aNativeReaderThatResumesAtTheOldestRecordMayHaveValues()
    {
        isKafka = false;
        final CompactedPage page = new CompactedPage(List.of(part(12, 1, 0, "x")), 100, 0, 90, 90, 10, 200, false);
        final CompactedReader reader = open(10, 0);
        respond(reader, page);

        assertThrows(TombstonesRemovedException.class, () -> respond(reader, page));
    }

    @Test
    void theLeaderDecidesWhereThePartitionStarts()
    {
        for (final long replicasStart : List.of(5L, 15L))
        {
            final CompactedReader reader = open(10, 0);
            respond(reader, new CompactedPage(List.of(), 100, 0, 90, 90, replicasStart, 200, false));
            assertEquals(Consistency.LINEARIZABLE, queries.element().consistency);
            respond(reader, new CompactedPage(List.of(part(12, 1, 0, "x")), 100, 0, 90, 90, 10, 200, false));
        }

        assertEquals(List.of("12:x", "12:x"), delivered);
    }

    @Test
    void aDividedRecordIsAssembledWithoutMoreMemoryOrDroppedIfItWasReplaced()
    {
        final CompactedReader reader = open(1, Scan.NEW);
        hasMemory = false;
        respond(reader, page(part(5, 4, 0, "ab"), 5, 2));
        assertArrayEquals(CompactedPage.query(5, 2, 1000), queries.element().bytes);
        respond(reader, page(part(7, 4, 0, "cd"), 7, 2));
        respond(reader, page(part(7, 4, 2, "ef"), 8, 0));

        assertEquals(List.of("7:cdef"), delivered);
        assertTrue(queries.isEmpty(), "the next page waits for memory");
        assertEquals(0, reader.heldBytes());
    }

    @Test
    void onePageIsRequestedInAdvanceAndNoneBeyondTheLimit()
    {
        final CompactedReader reader = open(1, Scan.NEW);
        queries.remove().response.complete(new CompactedPage(
            List.of(part(1, 1, 0, "a"), part(3, 1, 0, "b")), 50, 0, 0, 0, 1, 200, false).encode());
        reader.poll(1);
        queries.remove().response.complete(page(100, 0, 0).encode());

        assertEquals(2, reader.nextSequence());
        assertEquals(1, reader.poll(1));
        assertFalse(reader.isDone());
        assertEquals(1, reader.poll(10));
        assertTrue(reader.isDone() && queries.isEmpty());
    }

    @Test
    void aTransientFailureIsRetriedAndAFailedReplicaIsAvoided()
    {
        final CompactedReader reader = open(1, Scan.NEW);
        fail(reader, new SynodException(Reason.NO_LEADER, "no leader"));
        fail(reader, new RejectedExecutionException());
        assertEquals(1, queries.element().consistency.leastSequence());
        fail(reader, new SynodException(Reason.QUERY_FAILED, "damaged"));
        assertSame(Consistency.LINEARIZABLE, queries.element().consistency);

        assertEquals(Reason.QUERY_FAILED, assertThrows(SynodException.class,
            () -> fail(reader, new SynodException(Reason.QUERY_FAILED, "damaged"))).reason());
    }
}
