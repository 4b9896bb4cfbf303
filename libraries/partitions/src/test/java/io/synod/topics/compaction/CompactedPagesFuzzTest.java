// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.messaging.codec.MalformedException;
import io.synod.topics.format.Decompression;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes the commands of a compacted partition, and the pages that it serves. Any client that may append can send any
 * command, and an exception would stop every replica. A cleaning may remove only the records that a later one replaces,
 * and a snapshot none. The target also gives a consumer's decoders responses that no replica has written.
 */
class CompactedPagesFuzzTest extends FuzzTarget
{
    /** Pages are tiny here, and each one expands its batch again. Other targets have the longer batches. */
    private static final int MAX_RECORD_BYTES = 16 << 10;

    private static final int COMMAND = 0;
    private static final int COMPACT = 1;
    private static final int SNAPSHOT = 2;
    private static final int RESPONSE = 3;
    private static final int TAGS = 4;

    @Override
    protected List<byte[]> seeds()
    {
        final List<byte[]> seeds = new ArrayList<>();
        for (int seed = 0; seed < 8; seed++)
        {
            final List<byte[]> messages = new ArrayList<>();
            OfflinePartition.commands(seed, 3 + 2 * seed).forEach(
                command -> messages.add(Messages.tagged(COMMAND, command)));
            messages.add(messages.size() / 2, new byte[]{(byte)(seed % 2 == 0 ? COMPACT : SNAPSHOT)});
            messages.add(new byte[]{COMPACT});
            seeds.add(Messages.join(messages));
        }
        seeds.add(Messages.tagged(RESPONSE, new CompactedPage(
            List.of(new CompactedPage.Part(4, 2, 9, 3, new byte[4])), 4, 7, 3, 2, 1, 11, true).encode()));
        seeds.add(Messages.tagged(RESPONSE, new CompactedStatus(
            3, 2, 1, 11, 500, 60, Optional.of("failure"), Map.of(new TransactionTag(7, (short)8, 9), 10L)).encode()));
        return seeds;
    }

    /** An input may have hundreds of cleanings and snapshots, and each needs buffers. */
    @Override
    protected long maxAllocatedBytes()
    {
        return 16 * super.maxAllocatedBytes();
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        boolean isAccepted = true;
        try (OfflinePartition partition = new OfflinePartition())
        {
            long sequence = 0;
            for (final byte[] tagged : Messages.split(input))
            {
                final byte[] message = Messages.untagged(tagged);
                switch (Messages.tagOf(tagged, TAGS))
                {
                    case COMMAND -> apply(partition, ++sequence, isTooLong(message) ? new byte[1] : message);
                    case COMPACT -> compact(partition);
                    case SNAPSHOT -> restore(partition);
                    default -> isAccepted &= isPage(message) || isStatus(message);
                }
            }
            partition.read();
        }
        return isAccepted;
    }

    private static boolean isTooLong(final byte[] command)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(command);
        final int tag = TransactionTag.lengthIn(buffer, 0, command.length);
        final LargeRecord large = LargeRecord.ofStub(Long.MAX_VALUE, buffer, tag, command.length - tag);
        try
        {
            if (StoredBatch.isPayload(buffer, tag, command.length - tag))
            {
                Decompression.expand(StoredBatch.codec(buffer, tag),
                    ByteBuffer.wrap(command).position(tag + StoredBatch.HEADER_LENGTH), MAX_RECORD_BYTES);
            }
            return large != null && large.length() > MAX_RECORD_BYTES;
        }
        catch (final IllegalArgumentException ex)
        {
            return ex instanceof Decompression.TooLongException;
        }
    }

    private static void apply(final OfflinePartition partition, final long sequence, final byte[] command)
    {
        partition.apply(sequence, command);
        if (History.decode(command).isPresent())
        {
            final CompactedPage.Part part = partition.machine.page(sequence, 0, 1).records().get(0);
            assertEquals(List.of(sequence, command.length), List.of(part.sequence(), part.length()));
            assertArrayEquals(Arrays.copyOf(command, part.bytes().length), part.bytes());
        }
    }

    @SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
    private static void compact(final OfflinePartition partition) throws IOException
    {
        final NavigableMap<Long, ByteBuffer> expected = partition.read();
        partition.compact();
        final long cleanedThrough = partition.machine.status().cleanedThrough();

        final Set<ByteBuffer> laterKeys = new HashSet<>();
        expected.headMap(cleanedThrough, true).descendingMap().values().removeIf(record ->
            History.decode(record.array()).map(RecordFormat::key).filter(key -> !laterKeys.add(ByteBuffer.wrap(key)))
                .isPresent());
        assertEquals(expected, partition.read());
    }

    private static void restore(final OfflinePartition partition) throws IOException
    {
        final NavigableMap<Long, ByteBuffer> expected = partition.read();
        final byte[] snapshot = partition.snapshot();
        final CompactedStatus status = partition.machine.status();
        partition.restore(snapshot);

        assertEquals(expected, partition.read());
        assertEquals(status, partition.machine.status());
    }

    private static boolean isPage(final byte[] response)
    {
        final CompactedPage page;
        try
        {
            page = CompactedPage.decode(response);
        }
        catch (final MalformedException ex)
        {
            return false;
        }
        // The last byte is a boolean, which has many encodings.
        final int length = page.encode().length - 1;
        assertEquals(ByteBuffer.wrap(response, 0, length), ByteBuffer.wrap(page.encode(), 0, length));
        page.records().forEach(part -> assertTrue(part.fromByte() >= 0 &&
            part.bytes().length <= (long)part.length() - part.fromByte() && part.length() <= LargeRecord.MAX_LENGTH));
        return true;
    }

    private static boolean isStatus(final byte[] response)
    {
        final CompactedStatus status;
        try
        {
            status = CompactedStatus.decode(response);
        }
        catch (final MalformedException ex)
        {
            return false;
        }
        assertEquals(status, CompactedStatus.decode(status.encode()));
        return true;
    }
}
