// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.I_Result;

import io.synod.journal.memory.BlockStorage;

/**
 * The places where one thread hands data to another. The second thread must see either nothing or all of the data.
 * {@link HandOverTest} runs these tests.
 */
final class HandOvers
{
    private static final int NOTHING = 0;
    private static final int ALL = 1;
    private static final int TORN = 2;
    private static final long BALLOT = 7L << 8;
    private static final int LENGTH = 4096;
    private static final int END = SegmentDescriptor.HEADER_LENGTH + RecordDescriptor.HEADER_LENGTH;
    private static final Incarnation INCARNATION = new Incarnation(1, 2);

    private HandOvers()
    {
    }

    /** A file on the heap. A force sets a plain field. */
    private static final class HeapFile implements Storage.MappedFile
    {
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
        private int forced;

        @Override
        public UnsafeBuffer buffer()
        {
            return buffer;
        }

        @Override
        public void writeThrough(final int offset, final ByteBuffer bytes)
        {
            buffer.putBytes(offset, bytes, bytes.remaining());
        }

        @Override
        public void force(final int offset, final int length)
        {
            forced = ALL;
        }

        @Override
        public void rewrite(final int offset, final int length)
        {
            throw new UnsupportedOperationException("nothing is recovered here");
        }

        @Override
        public void readThrough(final long position)
        {
            throw new UnsupportedOperationException("nothing is recovered here");
        }

        @Override
        public void close()
        {
            throw new UnsupportedOperationException("nothing is closed here");
        }
    }

    private static Segment segment(final HeapFile file, final long basePosition)
    {
        return new Segment(SegmentDescriptor.nameOf(basePosition), file);
    }

    /** A view like that of the writer and the syncer: with the shared mappings and no private ones. */
    private static SegmentView view(final Segments segments)
    {
        final SegmentView view = new SegmentView(segments, name -> null, 1);
        view.shareFrom(0);
        return view;
    }

    /** The real syncer, with one segment. */
    private static Syncer syncer(final HeapFile file, final Watermark tail, final Durability durability)
    {
        final Segments segments = new Segments(0, LENGTH);
        segments.add(segment(file, 0));
        final BlockStorage storage = new BlockStorage();
        Mark.create(storage, 0);
        final Mark mark = Mark.open(storage);
        final SegmentRemover remover = new SegmentRemover(storage, segments, mark, durability);
        return new Syncer(
            segments, view(segments), new SegmentAllocator(storage, segments, remover, INCARNATION, durability),
            new SlotIndex(storage, 2).memory, mark, tail, new Watermark(), durability);
    }

    /** A record, from the writer to a thread that reads the tail. */
    @JCStressTest
    @Outcome(id = "0", expect = Expect.ACCEPTABLE, desc = "not there yet")
    @Outcome(id = "1", expect = Expect.ACCEPTABLE, desc = "there, and whole")
    @Outcome(id = "2", expect = Expect.FORBIDDEN, desc = "there, and not whole")
    @State
    public static class TailToReaders
    {
        private final Segments segments = new Segments(0, LENGTH);
        private final RecordEncoder encoder = new RecordEncoder(INCARNATION, 0, 1);
        private final Watermark tailMark = new Watermark();
        private final JournalTail tail;

        public TailToReaders()
        {
            segments.add(segment(new HeapFile(), 0));
            tailMark.setRelease(SegmentDescriptor.HEADER_LENGTH);
            // A pooled buffer, because jcstress creates thousands of states, and limits only their use of the heap.
            tail = new JournalTail(
                view(segments), segments, new RecordBuffer(true, true), encoder, tailMark, new Watermark());
        }

        @Actor
        public void append()
        {
            encoder.mark(BALLOT, 9).body(tail.position());
            tail.commit(RecordDescriptor.PROMISE, RecordDescriptor.HEADER_LENGTH);
        }

        @Actor
        public void look(final I_Result seen)
        {
            final int at = SegmentDescriptor.HEADER_LENGTH;
            if (tailMark.getAcquire() == at)
            {
                seen.r1 = NOTHING;
                return;
            }
            final UnsafeBuffer buffer = segments.at(at).buffer;
            seen.r1 = RecordDescriptor.ballot(buffer, at) == BALLOT && RecordDescriptor.slot(buffer, at) == 9 ?
                ALL : TORN;
        }
    }

    /** The position of a slot, from the writer to readers. */
    @JCStressTest
    @Outcome(id = "0", expect = Expect.ACCEPTABLE, desc = "not there yet")
    @Outcome(id = "1", expect = Expect.ACCEPTABLE, desc = "there, with its page and its record")
    @Outcome(id = "2", expect = Expect.FORBIDDEN, desc = "there, and not whole")
    @State
    public static class IndexToReaders
    {
        private final HeapFile file = new HeapFile();
        private final SlotIndex index = new SlotIndex(new BlockStorage(), 2);

        @Actor
        public void place()
        {
            file.buffer.putLong(64, BALLOT);
            index.set(5, 64);
        }

        @Actor
        public void look(final I_Result seen)
        {
            final long position = index.position(5);
            seen.r1 = position == 0 ? NOTHING : file.buffer.getLong((int)position) == BALLOT ? ALL : TORN;
        }
    }

    /** The position of a slot, while its page moves to the file and its memory is used for others. */
    @JCStressTest
    @Outcome(id = "1", expect = Expect.ACCEPTABLE, desc = "found")
    @Outcome(id = "2", expect = Expect.FORBIDDEN, desc = "not found, or that of another slot")
    @State
    public static class MovingIndexToReaders
    {
        private final SlotIndex index = new SlotIndex(new BlockStorage(), 2);

        public MovingIndexToReaders()
        {
            index.memory.beginReplay();
            index.set(1, 8);
        }

        @Actor
        public void place()
        {
            for (int slot = 2; slot < 4 * SlotMemory.MAX_PAGES; slot++)
            {
                index.set(slot, 8L * slot);
            }
        }

        @Actor
        public void look(final I_Result seen)
        {
            seen.r1 = index.position(1) == 8 ? ALL : TORN;
        }
    }

    /** A segment, from the syncer to the writer. */
    @JCStressTest
    @Outcome(id = "0", expect = Expect.ACCEPTABLE, desc = "not ready yet")
    @Outcome(id = "1", expect = Expect.ACCEPTABLE, desc = "ready, with what is in it")
    @Outcome(id = "2", expect = Expect.FORBIDDEN, desc = "ready, and not whole")
    @State
    public static class SegmentToWriter
    {
        private final Segments segments = new Segments(0, LENGTH);

        @Actor
        public void make()
        {
            final HeapFile file = new HeapFile();
            file.buffer.putLong(0, BALLOT);
            segments.add(segment(file, 0));
        }

        @Actor
        public void look(final I_Result seen)
        {
            final Segment found = segments.at(64);
            seen.r1 = found == null ? NOTHING : found.buffer.getLong(0) == BALLOT ? ALL : TORN;
        }
    }

    /** The durable position, from the syncer to the member. */
    @JCStressTest
    @Outcome(id = "0", expect = Expect.ACCEPTABLE, desc = "not durable yet")
    @Outcome(id = "1", expect = Expect.ACCEPTABLE, desc = "durable, and forced before")
    @Outcome(id = "2", expect = Expect.FORBIDDEN, desc = "durable, and not forced")
    @State
    public static class DurableToMember
    {
        private final HeapFile file = new HeapFile();
        private final Watermark tail = new Watermark();
        private final Syncer syncer = syncer(file, tail, Durability.FLUSHED);

        public DurableToMember()
        {
            tail.setRelease(END);
        }

        @Actor
        public void force()
        {
            syncer.force();
        }

        @Actor
        public void look(final I_Result seen)
        {
            seen.r1 = syncer.acknowledgeablePosition(END) == 0 ? NOTHING : file.forced == ALL ? ALL : TORN;
        }
    }
}
