// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.LogTruncatedException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.messaging.codec.FieldReader;
import io.synod.spi.EmptyRunHandler;
import io.synod.spi.UnnamedSubscription;
import io.synod.testkit.PartialLog;
import io.synod.topics.compaction.CompactedMachine;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.format.RecordFormat;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A compacted partition without threads: a journal that the test truncates, and the real state machine. */
final class CompactedLogFake extends PartialLog
{
    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(long timeNs, byte[] bytes)
    {
    }

    private final List<Entry> journal = new ArrayList<>();
    private final CompactedMachine machine;
    private long firstSequence = 1;
    private long arrivedLimit = Long.MAX_VALUE;
    private long nowNs = TimeUnit.DAYS.toNanos(1);

    CompactedLogFake(final Path directory, final LogOptions options)
    {
        machine = CompactedMachine.offline(directory, options, 1);
    }

    static byte[] record(final String key, final String value)
    {
        return new RecordFormat(RecordFormat.utf8(key), List.of(), OptionalLong.empty(),
            value == null ? null : RecordFormat.utf8(value)).encode();
    }

    /** Appends records such as {@code a=1}, and the tombstone {@code a}. */
    void put(final String... records)
    {
        for (final String text : records)
        {
            final String[] parts = text.split("=");
            add(List.of(record(parts[0], parts.length == 1 ? null : parts[1])));
        }
    }

    /** Appends one entry. */
    void add(final List<byte[]> commands)
    {
        nowNs += 1000;
        for (final byte[] command : commands)
        {
            journal.add(new Entry(nowNs, command));
            machine.apply(journal.size(), nowNs, new UnsafeBuffer(command), 0, command.length);
        }
    }

    long end()
    {
        return journal.size() + 1L;
    }

    long timeOf(final int sequence)
    {
        return journal.get(sequence - 1).timeNs;
    }

    /** Makes subscriptions wait at a sequence, as if that command were still on its way. */
    void delayFrom(final long sequence)
    {
        arrivedLimit = sequence;
    }

    void truncateBefore(final long sequence)
    {
        firstSequence = sequence;
    }

    /** Cleans everything, and truncates the journal. */
    void compact() throws IOException
    {
        machine.compact(nowNs);
        truncateBefore(end());
    }

    /** Like {@link #compact}, and again after the tombstones have expired. */
    void removeTombstones() throws IOException
    {
        compact();
        nowNs += TimeUnit.DAYS.toNanos(2);
        compact();
    }

    /** Like a member, it does not find a time before the start of its journal. */
    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        return start.kind() == Start.Kind.SEQUENCE ? super.subscribe(start, handler) : subscribe(1, handler);
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        return new UnnamedSubscription()
        {
            private long next = fromSequence;

            @Override
            public int poll(final int limit)
            {
                if (next < firstSequence)
                {
                    throw new LogTruncatedException(next, firstSequence);
                }
                int count = 0;
                while (count < limit && next < Math.min(end(), arrivedLimit))
                {
                    final int taken = deliver(next, Math.min(next + limit - count, arrivedLimit), handler);
                    count += taken;
                    next += taken;
                }
                return count;
            }

            @Override
            public long nextSequence()
            {
                return next;
            }

            @Override
            public void close()
            {
            }
        };
    }

    /** Delivers a command, or several empty ones as a member's journal does. */
    private int deliver(final long sequence, final long limitSequence, final CommandHandler handler)
    {
        final Entry entry = journal.get((int)sequence - 1);
        final long empty = journal.subList((int)sequence - 1, (int)Math.min(end(), limitSequence) - 1).stream()
            .takeWhile(each -> each.bytes.length == 0 && each.timeNs == entry.timeNs).count();
        if (empty > 1 && handler instanceof EmptyRunHandler runs)
        {
            return runs.onEmptyRun(sequence, (int)empty, entry.timeNs);
        }
        handler.onCommand(sequence, entry.timeNs, 0, new UnsafeBuffer(entry.bytes), 0, entry.bytes.length);
        return 1;
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        assertTrue(consistency.leastSequence() < end(), "a real log would not respond");
        if (Arrays.equals(query, CompactedStatus.query()))
        {
            return CompletableFuture.completedFuture(machine.status().encode());
        }
        final FieldReader in = new FieldReader(query);
        in.readByte();
        return CompletableFuture.completedFuture(machine.page(in.readLong(), in.readInt(), in.readInt()).encode());
    }

    @Override
    public CompletableFuture<Long> endSequence()
    {
        return CompletableFuture.completedFuture(end());
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command)
    {
        add(List.of(command));
        return CompletableFuture.completedFuture(end() - 1);
    }

    @Override
    public void close()
    {
        machine.close();
    }
}
