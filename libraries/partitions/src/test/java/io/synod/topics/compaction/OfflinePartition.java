// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A compacted partition in a temporary directory, with limits so tiny that a few short commands reach them. */
final class OfflinePartition implements AutoCloseable
{
    private static final long TIME_NS = TimeUnit.DAYS.toNanos(20_000);
    private static final CleanerLimits LIMITS = new CleanerLimits(16, 2000, 8, 4, 200, 1000, 1);
    private static final Cleaner CLEANER = new Cleaner(Cleaner.idle().executor, () -> 0, LIMITS);
    private static final LogOptions OPTIONS = FakeHost.options("delete.retention.ms=" + Long.MAX_VALUE);

    private final Path directory = Files.createTempDirectory("synod-compacted-");
    final CompactedMachine machine = new CompactedMachine(directory, () -> OPTIONS, CLEANER, null);

    OfflinePartition() throws IOException
    {
    }

    /** Returns the commands of two writers: everything that a partition can contain. */
    static List<byte[]> commands(final long seed, final int appends)
    {
        final Random random = new Random(seed);
        final List<Traffic> writers = List.of(new Traffic(random, 3), new Traffic(random, 3));
        final List<byte[]> commands = new ArrayList<>();
        for (int append = 0; append < appends; append++)
        {
            final Traffic writer = writers.get(random.nextInt(writers.size()));
            final List<byte[]> next = writer.next();
            writer.onAppended(commands.size() + 1L);
            commands.addAll(next);
        }
        return commands;
    }

    void apply(final long sequence, final byte[] command)
    {
        machine.apply(sequence, TIME_NS, new UnsafeBuffer(command), 0, command.length);
    }

    void compact() throws IOException
    {
        machine.compact(TIME_NS);
    }

    byte[] snapshot() throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(out);
        }
        return out.toByteArray();
    }

    void restore(final byte[] snapshot) throws IOException
    {
        machine.restore(new ByteArrayInputStream(snapshot));
    }

    /** Reads all pages as a consumer does, checks their order, and returns the records by sequence. */
    NavigableMap<Long, ByteBuffer> read()
    {
        final NavigableMap<Long, ByteBuffer> records = new TreeMap<>();
        final ByteArrayOutputStream record = new ByteArrayOutputStream();
        long sequence = 1;
        while (true)
        {
            final long from = sequence;
            final int fromByte = record.size();
            final byte[] response = machine.page(from, fromByte, Integer.MAX_VALUE).encode();
            final CompactedPage page = CompactedPage.decode(response);
            assertArrayEquals(response, page.encode());
            assertTrue(page.records().stream().mapToInt(part -> CompactedPage.PART_OVERHEAD + part.bytes().length)
                .sum() <= LIMITS.pageLength());
            for (final CompactedPage.Part part : page.records())
            {
                assertTrue(part.sequence() >= sequence, "the sequences must ascend");
                assertEquals(record.size(), part.fromByte());
                record.writeBytes(part.bytes());
                sequence = part.sequence();
                if (part.isLast())
                {
                    records.put(sequence++, ByteBuffer.wrap(record.toByteArray()));
                    record.reset();
                }
            }
            assertTrue(page.nextSequence() >= sequence, "the next page must follow this one");
            assertEquals(record.size(), page.nextByte());
            sequence = page.nextSequence();
            if (sequence == from && record.size() == fromByte)
            {
                return records;
            }
        }
    }

    /** Sets the checksums of all blocks in the partition's files, as far as their lengths are plausible. */
    void repairChecksums() throws IOException
    {
        try (Stream<Path> paths = Files.walk(directory))
        {
            for (final Path file : paths.filter(Files::isRegularFile).toList())
            {
                final String name = file.getFileName().toString();
                if (name.matches("-?[0-9]{1,18}"))
                {
                    Files.write(file, sealed(Files.readAllBytes(file), Long.parseLong(name)));
                }
            }
        }
    }

    private static byte[] sealed(final byte[] file, final long number)
    {
        final ByteBuffer blocks = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        int position = 0;
        while (position + Blocks.HEADER_LENGTH <= file.length)
        {
            final int body = position + Blocks.HEADER_LENGTH;
            final int length = Math.max(0, Math.min(file.length - body, blocks.getInt(position + 2 * Integer.BYTES)));
            final CRC32C checksum = new CRC32C();
            checksum.update(file, body, length);
            blocks.putInt(position + Integer.BYTES, (int)checksum.getValue());
            checksum.reset();
            checksum.update(file, position + Integer.BYTES, Blocks.HEADER_LENGTH - Integer.BYTES);
            checksum.update(ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(number)
                .putLong(position).flip());
            blocks.putInt(position, (int)checksum.getValue());
            position = body + length;
        }
        return file;
    }

    @Override
    public void close()
    {
        machine.close();
        IoUtil.delete(directory.toFile(), false);
    }
}
