// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.spi.UnnamedSubscription;
import io.synod.testkit.LongForm;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares a cursor with the rule that the first later marker with a record's tag decides that record. */
@Tag("long-rest")
@Tag("once")
class IsolationTest implements RecordSink
{
    private static final int SEEDS = LongForm.count(150, 5000);
    /** Commands do not begin at the start of their buffer. */
    private static final int PADDING = 3;

    private enum Kind
    {
        PLAIN, RECORD, COMMIT, ABORT
    }

    /** {@code tag} is null for a plain command. */
    private record Command(Kind kind, TransactionTag tag)
    {
    }

    private static final class HandlerFailure extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        HandlerFailure()
        {
            super(null, null, false, false);
        }
    }

    private final List<Command> commands = new ArrayList<>();
    /** The sequences of each transaction's markers. */
    private final Map<TransactionTag, TreeSet<Long>> markers = new HashMap<>();
    private Random random = new Random(0);
    private String run = "";
    /** The log has the commands from {@code first} to before {@code end}. */
    private long first = 1;
    private long end = 1;
    private long next;
    private long commandsRead;
    private int openSubscriptions;
    private boolean isUnreliable;
    private Isolation isolation = Isolation.COMMITTED;

    @Test
    void aReaderSeesWhatTheFirstLaterMarkerDecides()
    {
        for (int seed = 0; seed < SEEDS; seed++)
        {
            generate(seed, 300, 1 + seed % 8);
            readWhileTheLogChanges();
        }
    }

    @Test
    void aTransactionMayEncloseMoreMarkersThanAReaderRemembers()
    {
        for (int seed = 0; seed < SEEDS / 50; seed++)
        {
            generate(seed, 4 * Lookahead.MAX_MARKERS, 3);
            readWhileTheLogChanges();
        }
    }

    @Test
    void aLongTransactionDoesNotMakeAReaderReadAnythingOften()
    {
        add(Kind.RECORD, tag(0));
        for (int number = 1; number <= 5 * Lookahead.MAX_MARKERS; number++)
        {
            add(Kind.RECORD, tag(number));
            add(number % 2 == 0 ? Kind.COMMIT : Kind.ABORT, tag(number));
        }
        add(Kind.COMMIT, tag(0));
        end = commands.size() + 1L;
        try (PartitionCursor cursor = committedFrom(1))
        {
            drain(cursor);
        }
        assertEquals(end, next);
        assertTrue(commandsRead < 3 * end, commandsRead + " commands were read, of " + end);
    }

    @Test
    void aSearchThatStartsBehindTheReaderIgnoresEarlierMarkers()
    {
        overtakeTheSearch(1);
    }

    @Test
    void aSearchThatStartsBehindTheReaderSurvivesATruncation()
    {
        overtakeTheSearch(5);
    }

    /** The second subscription stays at command 3, while the reader continues to the record with sequence 5. */
    private void overtakeTheSearch(final long truncatedTo)
    {
        add(Kind.RECORD, tag(0));
        add(Kind.COMMIT, tag(0));
        add(Kind.ABORT, tag(1));
        add(Kind.PLAIN, null);
        add(Kind.RECORD, tag(1));
        add(Kind.COMMIT, tag(1));
        try (PartitionCursor cursor = committedFrom(1))
        {
            for (end = 3; end <= commands.size() + 1; end++)
            {
                drain(cursor);
                first = next == truncatedTo ? truncatedTo : first;
            }
        }
        assertEquals(commands.size() + 1, next);
    }

    @Test
    void aReaderOfUncommittedRecordsSeesAllWithoutTheirTags()
    {
        generate(1, 300, 4);
        end = commands.size() + 1L;
        next = 1;
        isolation = Isolation.UNCOMMITTED;
        try (PartitionCursor cursor = new PartitionCursor(Source::new, 1, isolation, this))
        {
            cursor.poll(Integer.MAX_VALUE);
        }
        assertEquals(end, next);
    }

    /** Some transactions last for most of the log, some never end, and some get further markers and records. */
    private void generate(final int seed, final int length, final int concurrent)
    {
        random = new Random(seed);
        run = "seed " + seed;
        commands.clear();
        markers.clear();
        first = 1;
        end = 1;
        final TransactionTag[] open = IntStream.range(0, concurrent + 2).mapToObj(this::tag)
            .toArray(TransactionTag[]::new);
        final List<TransactionTag> ended = new ArrayList<>();
        final int repeatOdds = length / (seed % 2 == 0 ? 30 : 3);
        while (commands.size() < length)
        {
            final boolean isLong = commands.size() < 4 || random.nextInt(length / 4) == 0;
            final int slot = isLong ? random.nextInt(2) : 2 + random.nextInt(concurrent);
            final Kind marker = random.nextBoolean() ? Kind.COMMIT : Kind.ABORT;
            if (!ended.isEmpty() && random.nextInt(repeatOdds) == 0)
            {
                add(random.nextInt(4) == 0 ? Kind.RECORD : marker,
                    ended.get(Math.max(0, ended.size() - 1 - random.nextInt(5))));
            }
            else if (random.nextInt(10) == 0)
            {
                add(Kind.PLAIN, null);
            }
            else if (random.nextInt(isLong ? 8 : 2) > 0)
            {
                add(Kind.RECORD, open[slot]);
            }
            else
            {
                add(marker, open[slot]);
                ended.add(open[slot]);
                open[slot] = tag(open.length + ended.size());
            }
        }
        Stream.concat(Stream.of(open), ended.stream()).filter(tag -> seed % 5 > 0 || random.nextBoolean())
            .forEach(tag -> add(random.nextBoolean() ? Kind.COMMIT : Kind.ABORT, tag));
    }

    /** Tags differ in only one of their fields. */
    private TransactionTag tag(final int number)
    {
        return new TransactionTag(number % 2, (short)(number / 2 % 2), number / 4);
    }

    private void add(final Kind kind, final TransactionTag tag)
    {
        commands.add(new Command(kind, tag));
        if (kind == Kind.COMMIT || kind == Kind.ABORT)
        {
            markers.computeIfAbsent(tag, absent -> new TreeSet<>()).add((long)commands.size());
        }
    }

    private void readWhileTheLogChanges()
    {
        final int length = commands.size();
        end = 1L + random.nextInt(length);
        PartitionCursor cursor = committedFrom(random.nextBoolean() ? 1 : 1 + random.nextInt((int)end));
        while (end <= length)
        {
            end = Math.min(length + 1, end + random.nextInt(length / 5));
            first = random.nextInt(4) > 0 ? first :
                Math.max(first, Math.min(end, next + (random.nextInt(4) == 0 ? random.nextInt(10) : 0)));
            try
            {
                isUnreliable = true;
                for (int polls = random.nextInt(40); polls > 0; polls--)
                {
                    pollOnce(cursor, 1 + random.nextInt(length / 20));
                }
                isUnreliable = false;
                if (end > length || random.nextInt(3) == 0)
                {
                    drain(cursor);
                }
            }
            catch (final LogTruncatedException ex)
            {
                assertEquals(List.of(next, first), List.of(ex.wantedSequence(), ex.firstSequence()), run);
                assertTrue(next < first, run);
                cursor.close();
                cursor = committedFrom(first);
            }
        }
        cursor.close();
        assertEquals(0, openSubscriptions, run);
    }

    private PartitionCursor committedFrom(final long sequence)
    {
        next = sequence;
        isUnreliable = false;
        return new PartitionCursor((from, handler) ->
        {
            failSometimes(5);
            return new Source(from, handler);
        }, sequence, isolation, this);
    }

    private void failSometimes(final int oneIn)
    {
        if (isUnreliable && random.nextInt(oneIn) == 0)
        {
            throw new HandlerFailure();
        }
    }

    private void pollOnce(final PartitionCursor cursor, final int limit)
    {
        final long before = next;
        try
        {
            final Progress progress = cursor.poll(limit);
            assertEquals(next - before == limit ? Progress.MORE : Progress.WAITING, progress, run);
            assertTrue(next - before <= limit, run);
        }
        catch (final HandlerFailure ex)
        {
            assertTrue(isUnreliable, run);
        }
        assertEquals(next, cursor.nextSequence(), run);
    }

    /** Reads up to the end, or to a record without a marker. */
    private void drain(final PartitionCursor cursor)
    {
        long before;
        do
        {
            before = commandsRead;
            pollOnce(cursor, 1000);
        }
        while (commandsRead > before);
        assertTrue(next == end || outcomeOf(next) == null, run + ": the reader stops at " + next);
        assertEquals(next < end, cursor.isHeldThrough(end), run);
    }

    /** Returns the kind of the marker that decides a record, or null; or the kind of any other command. */
    private Kind outcomeOf(final long sequence)
    {
        final Command command = commands.get((int)sequence - 1);
        if (command.kind != Kind.RECORD)
        {
            return command.kind;
        }
        final Long marker = markers.getOrDefault(command.tag, new TreeSet<>()).higher(sequence);
        return marker == null || marker >= end ? null : commands.get(marker.intValue() - 1).kind;
    }

    @Override
    public boolean onRecord(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        assertArrayEquals(payloadOf(sequence), bytes, run);
        check(sequence, true);
        return true;
    }

    @Override
    public boolean onBatch(
        final long sequence, final long timeNs, final int count, final DirectBuffer buffer, final int offset,
        final int length)
    {
        throw new AssertionError("the log has no batches");
    }

    @Override
    public void onSkipped(final long sequence, final long timeNs)
    {
        check(sequence, false);
    }

    private void check(final long sequence, final boolean isDelivered)
    {
        failSometimes(100);
        assertEquals(next, sequence, run);
        final Kind kind = commands.get((int)sequence - 1).kind;
        final Kind outcome = isolation == Isolation.COMMITTED ? outcomeOf(sequence) : Kind.COMMIT;
        assertNotNull(outcome, run);
        final boolean isVisible = kind == Kind.PLAIN || (kind == Kind.RECORD && outcome == Kind.COMMIT);
        assertEquals(isVisible, isDelivered, run);
        next++;
    }

    private static byte[] payloadOf(final long sequence)
    {
        return ByteBuffer.allocate(Long.BYTES).putLong(sequence).array();
    }

    private byte[] bytesOf(final long sequence)
    {
        final Command command = commands.get((int)sequence - 1);
        return switch (command.kind)
        {
            case PLAIN -> payloadOf(sequence);
            case RECORD -> command.tag.wrap(payloadOf(sequence));
            case COMMIT, ABORT -> command.tag.marker(command.kind == Kind.COMMIT, 1);
        };
    }

    private final class Source implements UnnamedSubscription
    {
        private final CommandHandler handler;
        private long sequence;
        private boolean isClosed;

        Source(final long sequence, final CommandHandler handler)
        {
            this.sequence = sequence;
            this.handler = handler;
            openSubscriptions++;
        }

        @Override
        public int poll(final int limit)
        {
            assertFalse(isClosed, run);
            if (sequence < first)
            {
                throw new LogTruncatedException(sequence, first);
            }
            final int most = isUnreliable ? random.nextInt(limit + 1) : limit;
            int count = 0;
            for (; count < most && sequence < end; count++)
            {
                final byte[] bytes = bytesOf(sequence);
                final UnsafeBuffer buffer = new UnsafeBuffer(new byte[PADDING + bytes.length]);
                buffer.putBytes(PADDING, bytes);
                handler.onCommand(sequence, 0, 0, buffer, PADDING, bytes.length);
                sequence++;
                commandsRead++;
            }
            return count;
        }

        @Override
        public long nextSequence()
        {
            return sequence;
        }

        @Override
        public boolean isClosed()
        {
            return isClosed;
        }

        @Override
        public void close()
        {
            openSubscriptions -= isClosed ? 0 : 1;
            isClosed = true;
        }
    }
}
