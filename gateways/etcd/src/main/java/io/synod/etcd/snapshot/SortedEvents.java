// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.snapshot;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

import io.etcd.jetcd.api.Event;

import io.synod.support.TemporaryFiles;

/**
 * Sorts events by revision, preserving their order within a revision. This is an external merge sort: sorted runs are
 * written to a temporary file and merged on reading, so the events need not fit in memory.
 */
final class SortedEvents implements AutoCloseable
{
    private static final int BUFFER_LENGTH = 1 << 16;

    /** Receives the events in order. */
    @FunctionalInterface
    interface Visitor
    {
        void onEvent(Event event) throws IOException;
    }

    /** A cursor over one sorted run. */
    private final class Run
    {
        private final int index;
        private final InputStream in;
        private Event event;

        private Run(final int index) throws IOException
        {
            this.index = index;
            in = new BufferedInputStream(
                new Part(index == 0 ? 0 : runLimits.get(index - 1), runLimits.get(index)), BUFFER_LENGTH);
            next();
        }

        private boolean next() throws IOException
        {
            event = Event.parseDelimitedFrom(in);
            return event != null;
        }
    }

    /** A stream over one section of the file. Several are open at the same time. */
    private final class Part extends InputStream
    {
        private final long limit;
        private long position;

        private Part(final long from, final long limit)
        {
            position = from;
            this.limit = limit;
        }

        @Override
        public int read() throws IOException
        {
            final byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(final byte[] buffer, final int offset, final int length) throws IOException
        {
            if (position == limit)
            {
                return -1;
            }
            final int count =
                file.read(ByteBuffer.wrap(buffer, offset, (int)Math.min(length, limit - position)), position);
            position += Math.max(0, count);
            return count;
        }
    }

    private final int runLength;
    private final FileChannel file;
    private final OutputStream out;
    private final List<Long> runLimits = new ArrayList<>();
    private final List<Event> unwritten = new ArrayList<>();
    private long unwrittenLength;

    /** Creates an empty temporary file. Runs of {@code runLength} bytes are sorted in memory. */
    SortedEvents(final int runLength) throws IOException
    {
        this.runLength = runLength;
        file = FileChannel.open(Files.createTempFile(TemporaryFiles.directory(), "synod-etcd", ".events"),
            StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        out = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_LENGTH);
    }

    private static long revisionOf(final Event event)
    {
        return event.getKv().getModRevision();
    }

    void add(final Event event) throws IOException
    {
        unwritten.add(event);
        unwrittenLength += event.getSerializedSize();
        if (unwrittenLength >= runLength)
        {
            writeRun();
        }
    }

    private void writeRun() throws IOException
    {
        unwritten.sort(Comparator.comparingLong(SortedEvents::revisionOf));
        for (final Event event : unwritten)
        {
            event.writeDelimitedTo(out);
        }
        out.flush();
        runLimits.add(file.position());
        unwritten.clear();
        unwrittenLength = 0;
    }

    /** Visits all events in order. May be called more than once. */
    void forEach(final Visitor visitor) throws IOException
    {
        if (!unwritten.isEmpty())
        {
            writeRun();
        }
        final PriorityQueue<Run> runs =
            new PriorityQueue<>(Comparator.<Run>comparingLong(run -> revisionOf(run.event))
                .thenComparingInt(run -> run.index));
        for (int i = 0; i < runLimits.size(); i++)
        {
            runs.add(new Run(i));
        }
        while (!runs.isEmpty())
        {
            final Run first = runs.remove();
            visitor.onEvent(first.event);
            if (first.next())
            {
                runs.add(first);
            }
        }
    }

    @Override
    public void close() throws IOException
    {
        file.close();
    }
}
