// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import io.synod.messaging.codec.MalformedException;
import io.synod.support.FieldWriter;
import io.synod.topics.compaction.CleaningTimes.Point;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Files and snapshots with correct checksums, but with contents that no replica writes. */
class MalformedCompactedFilesTest
{
    private static final byte[] RECORD =
        new RecordFormat(new byte[1], List.of(), OptionalLong.empty(), new byte[20]).encode();
    private static final int BLOCK_LENGTH = Blocks.HEADER_LENGTH + SegmentWriter.HEADER_LENGTH + RECORD.length;
    /** Each file has two blocks, with one record each. */
    private static final int FILE_LENGTH = 2 * BLOCK_LENGTH;
    private static final int ENTRY = Blocks.HEADER_LENGTH;
    /** The length of a description of a file without an index. */
    private static final int DESCRIPTION_LENGTH = 69;

    /** Returns a snapshot with two files, for the sequences 1 to 2 and 3 to 4. */
    private static ByteBuffer snapshot() throws IOException
    {
        try (OfflinePartition partition = new OfflinePartition())
        {
            partition.apply(1, RECORD);
            partition.apply(2, RECORD);
            partition.snapshot();
            partition.apply(3, RECORD);
            partition.apply(4, RECORD);
            return ByteBuffer.wrap(partition.snapshot()).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    private static Arguments change(final String name, final Consumer<ByteBuffer> change)
    {
        return Arguments.of(name, change);
    }

    static Stream<Arguments> changesOfTheLastFile()
    {
        return Stream.of(
            change("a negative block length", file -> file.putInt(8, -Blocks.HEADER_LENGTH)),
            change("a block longer than its file", file -> file.putInt(8, 1 << 30).putInt(12, Integer.MAX_VALUE)),
            change("fewer entry bytes than the block has", file -> file.putInt(12, -1)),
            change("a block that expands to 2 GiB", file -> file.putInt(12, Integer.MAX_VALUE)),
            change("a block that ends in a header", file -> file.putInt(8, 9).putInt(12, 9)),
            change("a negative entry length", file -> file.putInt(ENTRY + SegmentWriter.LENGTH_OFFSET, -1)),
            change("an entry longer than its block", file -> file.putInt(ENTRY + SegmentWriter.LENGTH_OFFSET, 99)),
            change("a tag that does not fit", file -> file.put(ENTRY + SegmentWriter.TAGGED_OFFSET, (byte)1)),
            change("a sequence of an earlier file", file -> file.putLong(ENTRY, 1)),
            change("a sequence after the file", file -> file.putLong(BLOCK_LENGTH + ENTRY, Long.MAX_VALUE)),
            change("a repeated sequence", file -> file.putLong(BLOCK_LENGTH + ENTRY, 3)),
            change("a record as a batch", file -> setKind(file, 1)),
            change("a record as a stub", file -> setKind(file, SegmentWriter.STUB)),
            change("a record as a fragment", file -> setKind(file, SegmentWriter.FRAGMENT)),
            change("an unknown kind", file -> setKind(file, -3)));
    }

    private static void setKind(final ByteBuffer file, final int kind)
    {
        file.putShort(ENTRY + SegmentWriter.KIND_OFFSET, (short)kind);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changesOfTheLastFile")
    @SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
    void aMalformedFileIsReportedAsDamaged(final String name, final Consumer<ByteBuffer> change) throws IOException
    {
        final ByteBuffer snapshot = snapshot();
        change.accept(snapshot.slice(snapshot.limit() - 1 - FILE_LENGTH, FILE_LENGTH).order(ByteOrder.LITTLE_ENDIAN));
        try (OfflinePartition partition = new OfflinePartition())
        {
            partition.restore(snapshot.array());
            partition.repairChecksums();

            assertInstanceOf(
                DamagedSegmentException.class, assertThrows(UncheckedIOException.class, partition::read).getCause());
            assertTrue(partition.machine.status().failure().orElseThrow().contains("is damaged at byte"));
            assertThrows(DamagedSegmentException.class, partition::compact);
        }
    }

    private static Segment segment(final long number, final long first, final long last, final long... index)
    {
        return new Segment(
            number, true, FILE_LENGTH, first, last, 1, 1, Segment.NONE, Segment.NONE, index, Segment.NO_BYTES);
    }

    private static Segment withTombstone(final long sequence)
    {
        return new Segment(1, false, FILE_LENGTH, 3, 4, 1, 1, sequence, Segment.NONE, new long[0], Segment.NO_BYTES);
    }

    /** Returns the snapshot with other descriptions of its files. */
    private static byte[] snapshotWith(final Segment... segments) throws IOException
    {
        final byte[] snapshot = snapshot().array();
        final int files = Integer.BYTES + ByteBuffer.wrap(snapshot).getInt();
        final FieldWriter head = new FieldWriter();
        for (int at = Integer.BYTES; at < files - 2 * DESCRIPTION_LENGTH - Integer.BYTES; at++)
        {
            head.writeByte(snapshot[at]);
        }
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        head.writeAll(List.of(segments), Segment::write).writeTo(out);
        out.write(snapshot, files, snapshot.length - files);
        return out.toByteArray();
    }

    @Test
    void aSnapshotWithMalformedDescriptionsIsRejected() throws IOException
    {
        try (OfflinePartition partition = new OfflinePartition())
        {
            partition.restore(snapshotWith(segment(0, 1, 2), segment(1, 3, 4, 3, BLOCK_LENGTH)));
            for (final byte[] snapshot : List.of(
                snapshotWith(segment(1, 3, 4), segment(0, 1, 2)),
                snapshotWith(segment(0, 1, 3), segment(1, 3, 4)),
                snapshotWith(segment(0, 2, 1), segment(1, 3, 4)),
                snapshotWith(segment(0, 1, 2), segment(1, 3, Long.MAX_VALUE)),
                snapshotWith(segment(0, 1, 2), segment(0, 3, 4)),
                snapshotWith(segment(0, 1, 2), segment(1, 3, 4, 3, -1)),
                snapshotWith(segment(0, 1, 2), withTombstone(2)),
                snapshotWith(segment(0, 1, 2), withTombstone(5))))
            {
                assertThrows(MalformedException.class, () -> partition.restore(snapshot));
            }

            assertEquals(Set.of(1L, 2L, 3L, 4L), partition.read().keySet());
        }
    }

    /** The state that precedes the descriptions of the files. Its initial values are valid. */
    private static final class Head
    {
        long horizon;
        long deletedThrough;
        long origin = 1;
        List<Point> cleanings = List.of(new Point(1, 7), new Point(2, 7));
        List<Long> open = List.of(3L, 4L);

        byte[] toSnapshot() throws IOException
        {
            final FieldWriter head = new FieldWriter().writeByte(1).writeLong(horizon).writeLong(deletedThrough);
            new CleaningTimes(cleanings).write(head);
            head.writeLong(origin).writeLong(5).writeInt(0).writeLong(0);
            final Outcomes outcomes = new Outcomes();
            open.forEach(sequence -> outcomes.onTagged(new TransactionTag(sequence, (short)1, 1), sequence));
            outcomes.write(head);
            new FragmentRuns(null).write(head);
            final ByteArrayOutputStream out = new ByteArrayOutputStream();
            head.writeAll(List.of(segment(0, 1, 2), segment(1, 3, 4)), Segment::write).writeTo(out);
            final byte[] snapshot = snapshot().array();
            final int files = Integer.BYTES + ByteBuffer.wrap(snapshot).getInt();
            out.write(snapshot, files, snapshot.length - files);
            return out.toByteArray();
        }
    }

    static Stream<Named<Consumer<Head>>> changesOfTheHead()
    {
        return Stream.of(
            Named.of("a negative horizon", head -> head.horizon = -1),
            Named.of("a horizon that is not cleaned", head -> head.horizon = 3),
            Named.of("a negative deletion", head -> head.deletedThrough = -1),
            Named.of("a deleted file", head -> head.deletedThrough = 1),
            Named.of("an origin of 0", head -> head.origin = 0),
            Named.of("an origin after the end", head -> head.origin = 6),
            Named.of("a negative cleaning", head -> head.cleanings = List.of(new Point(-65_534, 7))),
            Named.of("a cleaning after the end", head ->
            {
                head.cleanings = List.of(new Point(5, 7));
                head.open = List.of();
            }),
            Named.of("descending cleanings", head -> head.cleanings = List.of(new Point(2, 7), new Point(1, 7))),
            Named.of("descending times", head -> head.cleanings = List.of(new Point(1, 7), new Point(2, 6))),
            Named.of("a cleaned open transaction", head -> head.open = List.of(2L)),
            Named.of("descending open transactions", head -> head.open = List.of(4L, 3L)),
            Named.of("an open transaction after the end", head -> head.open = List.of(5L)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changesOfTheHead")
    void aSnapshotWithImpossibleSequencesIsRejected(final Consumer<Head> change) throws IOException
    {
        final Head head = new Head();
        try (OfflinePartition partition = new OfflinePartition())
        {
            partition.restore(head.toSnapshot());
            change.accept(head);
            final byte[] snapshot = head.toSnapshot();

            assertThrows(MalformedException.class, () -> partition.restore(snapshot));
            assertEquals(2, partition.machine.status().cleanedThrough());
        }
    }
}
